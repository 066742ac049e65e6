package dev.bourse.checks.manifest;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Program;
import dev.bourse.programs.Programs;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Starts containers as their manifests say: with their user, command, variables and mounts, and a root that cannot be
 * written. Bourse comes from the image of the release. The other images are not at hand, so this machine's PostgreSQL,
 * Redis and Python stand in for them.
 */
final class Kubelet {
    private static final List<String> OF_THIS_MACHINE = List.of("/usr", "/bin", "/lib", "/lib64", "/opt", "/var/cache");

    private final Path folder;
    private final Path image;
    private final JsonObject imageConfig;
    private final PodEnvironment environment;
    private final Set<Path> volumes = new HashSet<>();
    private final String bubblewrap = ApiServer.provide(Programs.BUBBLEWRAP).toString();

    /**
     * @param folder gets the volumes and the logs
     * @param documents the manifests and the secrets
     */
    Kubelet(Path folder, Path imageFile, List<Map<String, Object>> documents) throws IOException {
        this.folder = folder;
        environment = new PodEnvironment(documents);
        image = Files.createDirectory(folder.resolve("image"));
        Path saved = Files.createDirectory(folder.resolve("saved"));
        Program.runOrThrow("tar", "-xf", imageFile.toString(), "-C", saved.toString());
        JsonObject manifest = new JsonArray(Files.readString(saved.resolve("manifest.json"))).getJsonObject(0);
        for (Object layer : manifest.getJsonArray("Layers")) {
            Program.runOrThrow("tar", "-xpf", saved.resolve(layer.toString()).toString(), "-C", image.toString());
        }
        imageConfig =
                new JsonObject(Files.readString(saved.resolve(manifest.getString("Config")))).getJsonObject("config");
    }

    Path logOf(Pod pod) {
        return folder.resolve(pod.name() + ".log");
    }

    /** @param files what Kubernetes adds to a pod, such as {@code /etc/hosts}, by path */
    Process start(Pod pod, Map<String, Object> container, Map<String, String> files) throws IOException {
        boolean isBourse = YamlValues.text(container, "image").startsWith("bourse:");
        String user = YamlValues.text(pod.spec(), "securityContext", "runAsUser");
        List<String> command = new ArrayList<>(PodNetwork.enter(pod.address()));
        command.addAll(List.of("setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups", bubblewrap));
        command.addAll(List.of("--unshare-user", "--unshare-uts", "--unshare-ipc", "--hostname", pod.name()));
        command.addAll(List.of("--bind", "/proc", "/proc", "--dev", "/dev"));
        Map<String, String> added = new HashMap<>(files);
        if (isBourse) {
            try (Stream<Path> top = Files.list(image);
                    Stream<Path> etc = Files.list(image.resolve("etc"))) {
                Stream.concat(top, etc)
                        .filter(part -> !part.endsWith("etc"))
                        .forEach(part -> command.addAll(List.of("--ro-bind", "" + part, "/" + image.relativize(part))));
            }
        } else {
            OF_THIS_MACHINE.forEach(part -> command.addAll(List.of("--ro-bind-try", part, part)));
            added.put("/etc/passwd", "server:x:" + user + ":" + user + "::/:/bin/sh\n");
        }
        for (Map.Entry<String, String> file : added.entrySet()) {
            Path written = Files.writeString(Files.createTempFile(folder, "file", ""), file.getValue());
            own(written, user, "444");
            command.addAll(List.of("--ro-bind", written.toString(), file.getKey()));
        }
        for (Map<String, Object> mount :
                YamlValues.maps(container, "volumeMounts").toList()) {
            command.add(mount.containsKey("readOnly") ? "--ro-bind" : "--bind");
            command.add(volume(pod, YamlValues.text(mount, "name")).toString());
            command.add(YamlValues.text(mount, "mountPath"));
        }
        command.addAll(List.of("--remount-ro", "/", "--chdir", "" + container.getOrDefault("workingDir", "/")));
        List<?> entry = isBourse ? imageConfig.getJsonArray("Entrypoint").getList() : List.of();
        Map<String, String> variables = new HashMap<>(isBourse ? ofTheImage() : ofThisMachine());
        // No control group tells the JVM its memory here.
        String memory = YamlValues.text(container, "resources", "limits", "memory");
        variables.put(
                "BOURSE_JAVA_OPTIONS", String.join(" ", JavaCommand.quick("-XX:MaxRAM=" + memory.replace("i", ""))));
        variables.putAll(environment.of(pod, container));
        Stream.of((List<?>) container.getOrDefault("command", entry), (List<?>)
                        container.getOrDefault("args", List.of()))
                .forEach(
                        words -> words.forEach(word -> command.add(PodEnvironment.expand(word.toString(), variables))));

        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().clear();
        builder.environment().putAll(variables);
        builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logOf(pod).toFile()));
        return ChildProcess.withoutLog(builder);
    }

    private Map<String, String> ofTheImage() {
        Map<String, String> variables = new HashMap<>();
        imageConfig.getJsonArray("Env").stream()
                .map(line -> line.toString().split("=", 2))
                .forEach(pair -> variables.put(pair[0], pair[1]));
        // The words before the image's own are programs of this machine.
        variables.merge("PATH", ":/usr/bin", String::concat);
        return variables;
    }

    private static Map<String, String> ofThisMachine() throws IOException {
        Path postgres = ApiServer.provide(Programs.POSTGRES).toRealPath().getParent();
        return Map.of("PATH", postgres + ":" + ApiServer.provide(Programs.REDIS).getParent() + ":/usr/bin:/bin");
    }

    /** Empties all volumes but the named claims. */
    void loseVolumesBut(List<String> claims) {
        for (Path volume : volumes) {
            if (!claims.contains(volume.getFileName().toString())) {
                Program.runOrThrow("rm", "-rf", volume.toString());
            }
        }
    }

    /** A volume belongs to root and to the pod's group. */
    private Path volume(Pod pod, String name) throws IOException {
        Map<String, Object> volume = YamlValues.maps(pod.spec(), "volumes")
                .filter(each -> name.equals(each.get("name")))
                .findFirst()
                .orElse(Map.of());
        String claim = pod.claims().contains(name)
                ? name + "-" + pod.name()
                : YamlValues.text(volume, "persistentVolumeClaim", "claimName");
        Path path = folder.resolve(claim.isEmpty() ? pod.name() + "." + name : claim);
        volumes.add(path);
        if (Files.exists(path)) {
            return path;
        }
        String group = YamlValues.text(pod.spec(), "securityContext", "fsGroup");
        own(Files.createDirectory(path), group, "2775");
        Map<String, Object> secret = YamlValues.map(volume, "secret");
        Map<String, String> files = secret.isEmpty()
                ? environment.data("ConfigMap", YamlValues.text(volume, "configMap", "name"))
                : environment.data("Secret", YamlValues.text(secret, "secretName"));
        if (secret.containsKey("items")) {
            Map<String, String> all = Map.copyOf(files);
            files.clear();
            YamlValues.maps(secret, "items")
                    .forEach(item -> files.put(YamlValues.text(item, "path"), all.get(YamlValues.text(item, "key"))));
        }
        // Kubernetes replaces all files at once, by links into a hidden folder.
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path hidden = Files.createDirectories(path.resolve("..data")).resolve(file.getKey());
            String mode = Integer.toOctalString((Integer) secret.getOrDefault("defaultMode", 0644));
            own(Files.writeString(hidden, file.getValue()), group, mode);
            Files.createSymbolicLink(path.resolve(file.getKey()), path.relativize(hidden));
        }
        return path;
    }

    private static void own(Path path, String group, String mode) throws IOException {
        Files.setAttribute(path, "unix:gid", Integer.parseInt(group));
        Files.setAttribute(path, "unix:mode", Integer.parseInt(mode, 8));
    }
}
