package io.ordeal.docker.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageBuildTest {

    @ParameterizedTest
    @CsvSource({
        "ordeal/node:0123456789abcdef, true",
        "localhost/ordeal/node:0123456789abcdef, true",
        "ordeal/node:release, false",
        "mine:0123456789abcdef, false",
        "team/ordeal/node:0123456789abcdef, false"
    })
    void onlyNamesThatABuildHasGivenAreCleanedUp(String name, boolean isOwn) {
        assertThat(new ImageBuild("ordeal/node", "", new TreeMap<>()).isOwnName(name))
                .isEqualTo(isOwn);
    }
}
