package io.ordeal.jvm.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MavenBuildTest {

    @TempDir
    private Path root = Path.of("");

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text);
    }

    @Test
    void filesOfTheProjectApplyWithoutMaven() throws IOException {
        write(".mvn/maven.config", "\uFEFF# ours\r\n-T3 -s .mvn/our settings.xml\r\n--offline\r\n-P\r\nfast,!slow\r\n");
        write(".mvn/jvm.config", "-Xmx1g -Dmaven.repo.local=jars");
        Path pom = write("shop/pom.xml", "");

        MavenBuild build = MavenBuild.of(root.resolve("shop/conf"), Optional.empty(), Map.of(), new Properties());

        assertThat(build.pom()).isEqualTo(pom.toString());
        assertThat(build.settings()).isEqualTo(root + "/.mvn/our settings.xml");
        assertThat(build.offline()).isTrue();
        assertThat(build.profiles()).containsExactly("fast", "!slow");
        assertThat(build.properties()).containsEntry("maven.repo.local", root + "/jars");
    }

    @Test
    void commandLineOfMavenOverridesTheFiles() throws IOException {
        write(".mvn/maven.config", "--settings=old.xml -Dtoken=old");
        Path global = write("maven/conf/settings.xml", "");
        var maven = new MavenProcess(
                root.resolve("shop"),
                List.of("java", "-Dmaven.home=" + root.resolve("maven")),
                List.of("-fae", "-s", "a b.xml", "-D", "token=x=y", "test", "-nsu"));

        MavenBuild build = MavenBuild.of(root, Optional.of(maven), Map.of(), new Properties());

        assertThat(build.settings()).isEqualTo(root + "/shop/a b.xml");
        assertThat(build.globalSettings()).isEqualTo(global.toString());
        assertThat(build.properties()).containsExactly(Map.entry("token", "x=y"));
        assertThat(List.of(build.offline(), build.updatesSnapshots())).containsOnly(false);
    }

    @Test
    void pomInAHigherFolderThatAnybodyCanWriteIsIgnored() throws IOException {
        write("open/pom.xml", "");
        Path open = root.resolve("open");
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxrwxrwx"));

        assertThat(MavenBuild.of(open.resolve("mine")).pom()).isNull();
        assertThat(MavenBuild.of(open).pom()).isNotNull();
    }

    @ParameterizedTest
    @CsvSource({
        "g:a:1.0+b2, 1.0+b2, jar, ''",
        "g:a:1:all, 1, jar, all",
        "g:a:1:test-jar, 1, test-jar, ''",
        "g:a:1:jar:all, 1, jar, all",
        "g:a:jar:1, 1, jar, ''",
        "g:a:jar:all:1, 1, jar, all"
    })
    void coordinatesAreReadInTheFormsOfMavenAndGradle(String text, String version, String type, String classifier) {
        assertThat(Coordinates.parse(text)).contains(new Coordinates("g", "a", version, type, classifier));
    }

    @Test
    void repositoryMayBeRelativeButMayHaveNoPassword() {
        assertThat(NamedRepository.parse("ours::file:../jars", Path.of("/shop/conf")))
                .contains(new NamedRepository("ours", "file:///shop/jars"));
        assertThat(NamedRepository.parse("target/classes", root)).isEmpty();
        assertThatThrownBy(() -> NamedRepository.parse("https://me:secret@localhost/jars", root))
                .hasMessageContaining("settings.xml")
                .hasMessageNotContaining("secret");
    }
}
