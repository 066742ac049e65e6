package dev.bourse.cli.develop;

import java.io.IOException;
import java.util.List;

/** Builds the fat jars of some verticle groups, which is much faster than building and linting everything. */
record FatJars(Workspace tree) {
    private static final List<String> GROUPS = List.of(
            "data",
            "state",
            "classification",
            "web",
            "admin",
            "exchange",
            "gateway",
            "fix",
            "marketdata",
            "reporting",
            "history");

    /**
     * Builds the jars, prints where they are, and returns Maven's exit code.
     *
     * @throws IllegalArgumentException if a name is not that of a group
     */
    int build(List<String> groups) throws IOException {
        List<String> modules = groups.stream().map(FatJars::moduleOf).distinct().toList();
        Develop.tell("building the fat jars of " + String.join(", ", groups));
        int code = tree.run(
                ".",
                Workspace.maven("-q -T 1C -Dmaven.test.skip -DskipTests package -am -pl " + String.join(",", modules)));
        if (code == 0) {
            modules.forEach(module -> Develop.tell("built " + module + "/target/*-fat.jar"));
        }
        return code;
    }

    private static String moduleOf(String group) {
        if (!GROUPS.contains(group)) {
            throw new IllegalArgumentException(
                    "GROUP must be one of " + String.join(", ", GROUPS) + ", but is '" + group + "'");
        }
        return switch (group) {
            case "exchange" -> "verticles/exchange/node";
            case "gateway", "fix", "marketdata", "reporting" -> "verticles/exchange/" + group;
            default -> "verticles/" + group;
        };
    }
}
