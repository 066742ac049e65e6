package dev.bourse.checks.manifest;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One pod of a workload.
 *
 * @param index its number in a StatefulSet
 * @param template the workload's template, with labels and containers
 * @param claims the workload's templates of volumes, by name
 */
record Pod(String name, int index, String address, Map<String, Object> template, List<String> claims) {
    Map<String, Object> spec() {
        return YamlValues.map(template, "spec");
    }

    Map<String, Object> labels() {
        return YamlValues.map(template, "metadata", "labels");
    }

    /** Those that run first come first. */
    List<Map<String, Object>> containers() {
        return Stream.concat(YamlValues.maps(spec(), "initContainers"), YamlValues.maps(spec(), "containers"))
                .toList();
    }

    /** The container that keeps running. */
    Map<String, Object> container() {
        return containers().getLast();
    }

    int port(String portName) {
        return containers().stream()
                .flatMap(container -> YamlValues.maps(container, "ports"))
                .filter(port -> portName.equals(port.get("name")))
                .map(port -> Integer.parseInt(YamlValues.text(port, "containerPort")))
                .findFirst()
                .orElseThrow();
    }

    /** A field as the downward API names it. */
    String field(String path) {
        return switch (path) {
            case "status.podIP" -> address;
            case "metadata.name" -> name;
            case "metadata.labels['apps.kubernetes.io/pod-index']" -> String.valueOf(index);
            default -> throw new IllegalArgumentException("the field " + path + " is not known");
        };
    }

    boolean isSelectedBy(Map<String, Object> service) {
        return labels().entrySet()
                .containsAll(YamlValues.map(service, "spec", "selector").entrySet());
    }
}
