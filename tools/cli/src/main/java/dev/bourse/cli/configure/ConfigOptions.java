package dev.bourse.cli.configure;

import dev.bourse.platform.config.CommandFaults;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.redis.RedisAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The words after {@code ./bourse config}.
 *
 * @param action what to do, such as {@code set}
 * @param words the words after it that are no options
 * @param expected the version that the configuration must have for a change
 * @param count the most changes to show
 * @param redis the server, if the settings name one
 * @param folder the folder of the server that {@code ./bourse run} starts
 */
record ConfigOptions(
        String action,
        List<String> words,
        OptionalLong expected,
        int count,
        Optional<RedisAddress> redis,
        Path folder,
        List<String> faults) {
    private static final int CHANGES = 20;

    static ConfigOptions from(List<String> arguments, Map<String, String> environment) {
        List<String> words =
                arguments.stream().filter(word -> !word.startsWith("--")).toList();
        List<String> options =
                arguments.stream().filter(word -> word.startsWith("--")).toList();
        Settings settings = Settings.of(SettingSources.read(options, environment));
        long expected = settings.number("expect", -1, -1, Long.MAX_VALUE);
        int count = settings.integer("count", CHANGES, 1, 10_000);
        Optional<RedisAddress> redis = RedisAddress.from(settings);
        Path folder = settings.path("redis.folder", Path.of("data", "redis"));
        return new ConfigOptions(
                words.isEmpty() ? "" : words.getFirst(),
                words.isEmpty() ? List.of() : words.subList(1, words.size()),
                expected < 0 ? OptionalLong.empty() : OptionalLong.of(expected),
                count,
                redis,
                folder,
                CommandFaults.of(settings));
    }
}
