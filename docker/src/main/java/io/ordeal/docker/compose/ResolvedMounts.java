package io.ordeal.docker.compose;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Resolves the volumes, configs and secrets of services. A file becomes a bind mount, and any other secret becomes a config. */
final class ResolvedMounts {

    private static final List<String> HOST_FOLDERS = List.of("/dev", "/proc", "/sys", "/var/lib/docker");
    private static final List<String> SOCKET_FOLDERS = List.of("/", "/run", "/var", "/var/run");

    private final ComposeValue project;
    private final Reading reading;
    private final Map<String, ComposeValue> volumes = new LinkedHashMap<>();
    private final Map<String, ComposeValue> configs = new LinkedHashMap<>();

    ResolvedMounts(ComposeValue project, Reading reading) {
        this.project = project;
        this.reading = reading;
    }

    /** Adds the volumes and configs that the services use. */
    ComposeValue declareIn(ComposeValue document) {
        return document.with("volumes", document.asMapping(volumes)).with("configs", document.asMapping(configs));
    }

    ComposeValue resolve(ComposeValue service) {
        var mounts = new ArrayList<ComposeValue>();
        MergeRules.distinct(service.elements("volumes").stream()).forEach(mount -> mounts.add(volume(mount)));
        var texts = new ArrayList<ComposeValue>();
        for (String section : List.of("configs", "secrets")) {
            for (ComposeValue written : MergeRules.distinct(service.elements(section).stream())) {
                ComposeValue grant = SupportedKeys.only(written, "source target uid gid mode");
                ComposeValue file = SupportedKeys.file(declared(section, grant.get("source")));
                if (file.find("file").isPresent()) {
                    mounts.add(bind(grant, file.get("file")).with("read_only", "true"));
                } else {
                    texts.add(text(section, grant, file));
                }
            }
        }
        mounts.stream()
                .filter(mount -> mount.get("type").text().equals("bind"))
                .forEach(mount -> checkSource(mount.get("source")));
        return service.without("secrets")
                .with("volumes", service.at("volumes").asList(mounts))
                .with("configs", service.at("configs").asList(texts));
    }

    private ComposeValue declared(String section, ComposeValue name) {
        return Optional.ofNullable(project.at(section).fields().get(name.text()))
                .orElseThrow(() -> name.problem("\"%s\" is not declared; add it to the top-level key %s%s"
                        .formatted(
                                name.text(), section, section.equals("volumes") ? ", or begin a path with ./" : "")));
    }

    private ComposeValue volume(ComposeValue written) {
        ComposeValue mount = written.changing("tmpfs", options -> options.changing("mode", Quantities::octalMode));
        Optional<ComposeValue> name =
                mount.find("source").filter(source -> !source.text().isEmpty());
        if (!mount.get("type").text().equals("volume") || name.isEmpty()) {
            return name.isEmpty() ? mount.without("source") : mount;
        }
        ComposeValue options =
                SupportedKeys.volume(declared("volumes", name.get())).at("driver_opts");
        if (!options.isNothing()) {
            return bind(mount, options.get("device"));
        }
        String key = SupportedKeys.firstKey(project.at("volumes"), name.get().text());
        volumes.put(key, mount.asEmptyMapping());
        return mount.with("source", key);
    }

    private static ComposeValue bind(ComposeValue use, ComposeValue source) {
        return use.without("uid", "gid", "mode", "volume").with("type", "bind").with("source", source);
    }

    private ComposeValue text(String section, ComposeValue grant, ComposeValue file) {
        ComposeValue content = file.find("content")
                .orElseThrow(() -> file.findText("environment")
                        .map(name -> file.get("environment").problem("the variable %s is not set".formatted(name)))
                        .orElse(file.problem("needs file, content or environment")));
        String name = section + "." + grant.get("source").text();
        configs.put(name, file.asEmptyMapping().with("content", content));
        return grant.with("source", name).changing("mode", Quantities::octalMode);
    }

    private void checkSource(ComposeValue source) {
        Path path = Reading.path(reading.base(), source);
        if (path.toString().endsWith(".sock") || SOCKET_FOLDERS.contains(path.toString())) {
            throw SupportedKeys.refusal(source, "nodes get a copy of what they mount, and no socket of this machine");
        }
        // A project may itself be in such a folder, as in /dev/shm.
        boolean isInProject = path.startsWith(reading.base()) && reading.base().getNameCount() > 1;
        if (!isInProject && HOST_FOLDERS.stream().anyMatch(path::startsWith)) {
            throw SupportedKeys.refusal(source, "nodes get a copy of what they mount, and no device or kernel file");
        }
    }
}
