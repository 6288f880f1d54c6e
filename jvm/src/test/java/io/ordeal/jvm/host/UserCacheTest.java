package io.ordeal.jvm.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserCacheTest {

    @TempDir
    private Path folder = Path.of("");

    private Path cache(Map<String, String> environment) {
        return UserCache.folder("the tests", environment, "?", folder);
    }

    @Test
    void firstWritableFolderIsTaken() throws IOException {
        String home = Files.createDirectory(folder.resolve("home")).toString();
        String file = Files.createFile(folder.resolve("file")).toString();

        assertThat(cache(Map.of("XDG_CACHE_HOME", folder + "/new", "HOME", home)))
                .isEqualTo(folder.resolve("new/ordeal"));
        assertThat(cache(Map.of("XDG_CACHE_HOME", file, "HOME", home))).isEqualTo(Path.of(home, ".cache/ordeal"));
        assertThat(cache(Map.of("XDG_CACHE_HOME", "", "HOME", folder + "/missing")))
                .hasParent(folder)
                .isEqualTo(cache(Map.of()));
    }

    @Test
    void temporaryFolderThatOthersCouldWriteIsRefused() throws IOException {
        Path cache = cache(Map.of());
        Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThatThrownBy(() -> cache(Map.of()))
                .hasMessageContainingAll("for the tests", cache + " is not a private folder", "XDG_CACHE_HOME");

        Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwx------"));
        Files.createSymbolicLink(cache, Files.move(cache, folder.resolve("other")));
        assertThatThrownBy(() -> cache(Map.of())).hasMessageContaining("is not a private folder");
    }
}
