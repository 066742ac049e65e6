package dev.bourse.checks.manifest;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.checks.Repository;
import dev.bourse.platform.process.Program;
import dev.bourse.programs.Installer;
import dev.bourse.programs.Programs;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/** Reads the manifests in {@code k8s/}, either as written or as kustomize renders them. */
final class Manifests {
    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    private static final Map<String, String> RENDERED = new ConcurrentHashMap<>();

    private static final Optional<Path> KUBECTL =
            Installer.ofThisUser(note -> {}).find(Programs.KUBECTL);

    private Manifests() {}

    static Path folder() {
        return Repository.root().resolve("k8s");
    }

    /** Whether kubectl with {@code kustomize} is installed. */
    static boolean canRender() {
        return KUBECTL.isPresent();
    }

    /** An overlay as it would be applied. The result is cached, because rendering takes a second. */
    static List<Map<String, Object>> render(String overlay) {
        return documents(RENDERED.computeIfAbsent(overlay, Manifests::text));
    }

    private static String text(String overlay) {
        return kustomize(folder().resolve("overlays").resolve(overlay));
    }

    /** Renders a user's overlay, in which {@code K8S} stands for the directory of the manifests. */
    static List<Map<String, Object>> renderCustom(Path directory, String kustomization) throws IOException {
        String manifests =
                directory.toRealPath().relativize(folder().toRealPath()).toString();
        Files.writeString(directory.resolve("kustomization.yaml"), kustomization.replace("K8S", manifests));
        return documents(kustomize(directory));
    }

    private static String kustomize(Path directory) {
        assumeTrue(canRender(), "kubectl is not installed: overlays are not rendered");
        return Program.runOrThrow(KUBECTL.orElseThrow().toString(), "kustomize", directory.toString());
    }

    /** The base as written, without generated ConfigMaps and without the changes of overlays. */
    static List<Map<String, Object>> base() throws IOException {
        return written("base");
    }

    /** The objects in a directory and its subdirectories. */
    static List<Map<String, Object>> written(String directory) throws IOException {
        List<Map<String, Object>> documents = new ArrayList<>();
        try (var files = Files.walk(folder().resolve(directory))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".yaml"))
                    .sorted()
                    .toList()) {
                if (!file.endsWith("kustomization.yaml")) {
                    documents.addAll(documents(Files.readString(file)));
                }
            }
        }
        return documents;
    }

    static List<Map<String, Object>> documents(String text) {
        List<Map<String, Object>> documents = new ArrayList<>();
        for (Object document : new Yaml().loadAll(text)) {
            documents.add(YamlValues.map(document));
        }
        return documents;
    }

    static Stream<Map<String, Object>> ofKind(List<Map<String, Object>> documents, String kind) {
        return documents.stream().filter(document -> kind.equals(document.get("kind")));
    }

    static Map<String, Object> named(List<Map<String, Object>> documents, String kind, String name) {
        return ofKind(documents, kind)
                .filter(document ->
                        YamlValues.text(document, "metadata", "name").equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The namespace of a rendered overlay. */
    static String namespace(List<Map<String, Object>> documents) {
        return YamlValues.text(named(documents, "ServiceAccount", "bourse"), "metadata", "namespace");
    }

    /** Converts a document to the type of its kind. */
    static HasMetadata parse(Map<String, Object> document) {
        return SERIALIZATION.unmarshal(SERIALIZATION.asYaml(document));
    }
}
