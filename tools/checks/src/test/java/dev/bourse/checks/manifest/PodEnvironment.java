package dev.bourse.checks.manifest;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Resolves a container's environment variables as the kubelet does, from the manifests and the secrets. */
record PodEnvironment(List<Map<String, Object>> documents) {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

    /** @throws IllegalStateException if a required key is missing, so that the container would not start */
    Map<String, String> of(Pod pod, Map<String, Object> container) {
        Map<String, String> variables = new HashMap<>();
        YamlValues.maps(container, "envFrom")
                .forEach(from -> variables.putAll(data("ConfigMap", YamlValues.text(from, "configMapRef", "name"))));
        YamlValues.maps(container, "env").forEach(variable -> {
            String name = YamlValues.text(variable, "name");
            String field = YamlValues.text(variable, "valueFrom", "fieldRef", "fieldPath");
            if (variable.containsKey("value")) {
                variables.put(name, expand(YamlValues.text(variable, "value"), variables));
            } else if (field.isEmpty()) {
                lookUp(variable).ifPresent(value -> variables.put(name, value));
            } else {
                variables.put(
                        name, field.equals("metadata.namespace") ? Manifests.namespace(documents) : pod.field(field));
            }
        });
        return variables;
    }

    /** The variables of a workload's first pod, for tests that have no secrets. */
    Map<String, String> withoutSecrets(Map<String, Object> workload) {
        Map<String, Object> container = Workloads.containers(workload).getFirst();
        container.put(
                "env",
                YamlValues.maps(container, "env")
                        .filter(variable -> !isSecret(variable))
                        .toList());
        return of(new Pod("pod-0", 0, "10.0.0.1", Map.of(), List.of()), container);
    }

    private Optional<String> lookUp(Map<String, Object> variable) {
        Map<String, Object> key =
                YamlValues.map(variable, "valueFrom", isSecret(variable) ? "secretKeyRef" : "configMapKeyRef");
        String value = data(isSecret(variable) ? "Secret" : "ConfigMap", YamlValues.text(key, "name"))
                .get(YamlValues.text(key, "key"));
        if (value == null && !key.containsKey("optional")) {
            throw new IllegalStateException("cannot find " + key);
        }
        return Optional.ofNullable(value);
    }

    private static boolean isSecret(Map<String, Object> variable) {
        return YamlValues.map(variable, "valueFrom").containsKey("secretKeyRef");
    }

    static String expand(String text, Map<String, String> variables) {
        return REFERENCE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(variables.getOrDefault(found.group(1), found.group())));
    }

    Map<String, String> data(String kind, String name) {
        Map<String, String> data = new HashMap<>();
        Manifests.ofKind(documents, kind)
                .filter(document ->
                        YamlValues.text(document, "metadata", "name").equals(name))
                .forEach(document -> YamlValues.map(document, kind.equals("Secret") ? "stringData" : "data")
                        .forEach((key, value) -> data.put(key, value.toString())));
        return data;
    }
}
