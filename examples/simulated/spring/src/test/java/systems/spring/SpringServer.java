package systems.spring;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A Spring Boot application that keeps each element as an empty file named {@code SET=ELEMENT}. */
@SpringBootApplication
@RestController
public class SpringServer {

    private final Path folder;

    SpringServer(@Value("${sets.folder}") String folder) throws IOException {
        this.folder = Path.of(folder);
        // The previous process may have ended between the creation of a file and the sync.
        syncFolder();
    }

    public static void main(String[] arguments) {
        SpringApplication.run(SpringServer.class, arguments);
    }

    @PostMapping("/{set}/{element}")
    synchronized void add(@PathVariable String set, @PathVariable String element) throws IOException {
        Files.createFile(folder.resolve(set + "=" + element));
        syncFolder();
    }

    @GetMapping("/{set}")
    synchronized String read(@PathVariable String set) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(set + "="))
                    .map(name -> name.substring(set.length() + 1))
                    .collect(Collectors.joining(","));
        }
    }

    private void syncFolder() throws IOException {
        try (FileChannel channel = FileChannel.open(folder)) {
            channel.force(true);
        }
    }
}
