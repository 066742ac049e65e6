package dev.bourse.platform.config;

import dev.bourse.market.calendar.Durations;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The settings of a process, by key, such as {@code data.flush-interval}. Each getter takes the default and the allowed
 * values. An invalid value becomes a fault, and the getter returns the default, so one start lists all faults. A read
 * declares the key. Given keys that were not declared are faults too, see {@link #faults()}. Used by one thread.
 */
public final class Settings {
    private static final String READABLE = "a readable file";

    private final SettingSources sources;
    private final LiveSettings live;
    private final Map<String, DeclaredSetting> declared = new TreeMap<>();
    private final LinkedHashSet<String> faults = new LinkedHashSet<>();

    /** Why each refused key has no effect. A shared value of such a key does not stop the start, but cannot be set. */
    private final Map<String, String> refused = new TreeMap<>();

    private Settings(SettingSources sources) {
        this.sources = sources;
        this.live = new LiveSettings(sources);
        faults.addAll(sources.faults());
    }

    /** The settings of a process. The command line overrides the environment, which overrides the file. */
    public static Settings of(SettingSources sources) {
        return new Settings(sources);
    }

    /** Settings from a map, for tests and embedding. */
    public static Settings of(Map<String, String> values) {
        return new Settings(SettingSources.commandLine(values));
    }

    /** New, unread settings with another shared configuration. Values that must be local are left out. */
    public Settings withShared(Map<String, String> configuration) {
        return new Settings(sources.withShared(configuration));
    }

    /**
     * Follows changes of settings while the process runs, as {@link LiveSettings#follow} describes. Example:
     * {@code settings.follow(RateOptions::from, limiter::change)}.
     */
    public <T> void follow(Function<Settings, T> reader, Consumer<T> listener) {
        live.follow(reader, listener);
    }

    /** The settings while the process runs. */
    public LiveSettings live() {
        return live;
    }

    /** Sets a value for the groups that read the key later. The user's own value overrides it. */
    public void provide(String key, String value) {
        sources.provide(key, value);
    }

    /** Returns the value of an option, an environment variable or the settings file. Does not declare the key. */
    public Optional<String> local(String key) {
        return sources.find(key)
                .filter(given ->
                        !List.of(SettingSources.SHARED, SettingSources.PROVIDED).contains(given.source()))
                .map(SettingSources.Given::text);
    }

    /** The settings file, if there is one. */
    public Optional<String> configFile() {
        return sources.configFile();
    }

    /** A text. */
    public String text(String key, String fallback) {
        return read(key, fallback, false, Function.identity(), "any string");
    }

    /** A text without a default. */
    public Optional<String> text(String key) {
        return optional(key, false, "any string");
    }

    /** A whole number from {@code min} to {@code max}. */
    public int integer(String key, int fallback, int min, int max) {
        return Math.toIntExact(number(key, fallback, min, max));
    }

    /** A whole number from {@code min} to {@code max}. */
    public long number(String key, long fallback, long min, long max) {
        return read(
                key,
                fallback,
                false,
                text -> within(Long.parseLong(text.replace("_", "")), min, max),
                "an integer from " + min + " to " + max);
    }

    /** {@code true} or {@code false}. */
    public boolean flag(String key, boolean fallback) {
        return read(
                key,
                fallback,
                false,
                text -> switch (text) {
                    case "true" -> true;
                    case "false" -> false;
                    default -> throw new IllegalArgumentException(text);
                },
                "true or false");
    }

    /** A time with its unit: {@code 250ms}, {@code 10s}, {@code 5m}, {@code 2h} or {@code 1d}. */
    public Duration duration(String key, Duration fallback, Duration min, Duration max) {
        return read(
                key,
                fallback,
                false,
                Durations::format,
                text -> within(Durations.parse(text), min, max),
                "a duration from " + Durations.format(min) + " to " + Durations.format(max)
                        + " with a unit (ms, s, m, h, d)");
    }

    /** As {@link #duration(String, Duration, Duration, Duration)}, with times as they are written in the settings. */
    public Duration duration(String key, String fallback, String min, String max) {
        return duration(key, Durations.parse(fallback), Durations.parse(min), Durations.parse(max));
    }

    /** One of the constants of an enum, written in lower case with hyphens. */
    public <E extends Enum<E>> E choice(String key, E fallback) {
        Class<E> type = fallback.getDeclaringClass();
        String allowed =
                Arrays.stream(type.getEnumConstants()).map(Settings::wireName).collect(Collectors.joining(", "));
        return read(
                key,
                fallback,
                false,
                Settings::wireName,
                text -> Arrays.stream(type.getEnumConstants())
                        .filter(constant -> wireName(constant).equals(text.toLowerCase(Locale.ROOT)))
                        .findFirst()
                        .orElseThrow(IllegalArgumentException::new),
                "one of " + allowed);
    }

    /** A path to a file or folder, which may be missing. */
    public Path path(String key, Path fallback) {
        return read(key, fallback, false, Path::of, "a path");
    }

    /** A readable file. A missing file is a fault. */
    public Optional<Path> readableFile(String key) {
        Optional<String> text = optional(key, false, READABLE);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            Path path = Path.of(text.get());
            if (Files.isRegularFile(path) && Files.isReadable(path)) {
                return Optional.of(path);
            }
        } catch (InvalidPathException notAPath) {
            // Reported below, like a missing file.
        }
        reject(key, text.get(), READABLE);
        return Optional.empty();
    }

    /** {@code host:port}. */
    public HostPort address(String key, HostPort fallback) {
        return read(key, fallback, false, HostPort::parse, "host:port with a port from 0 to 65535");
    }

    /** The address on which a server listens. The default of the host is loopback. */
    public HostPort listener(String hostKey, String portKey, int defaultPort) {
        return new HostPort(text(hostKey, "127.0.0.1"), integer(portKey, defaultPort, 0, 65_535));
    }

    /**
     * A list of texts with commas between them. Blanks around a text are removed. A blank value gives an empty list.
     */
    public List<String> list(String key, List<String> fallback) {
        return read(
                key,
                fallback,
                false,
                values -> String.join(",", values),
                text -> Arrays.stream(text.split(","))
                        .map(String::strip)
                        .filter(part -> !part.isEmpty())
                        .toList(),
                "a comma-separated list");
    }

    /** A secret, which is never printed. It has no default. */
    public Optional<String> secret(String key) {
        return optional(key, true, "a secret");
    }

    /** Reads a key that has no effect in this process. It is a fault if an option, a variable or a file gives it. */
    public void refuse(String key, String reason) {
        refused.put(key, reason);
        if (text(key).isPresent() && sources.localSource(key).isPresent()) {
            fault(key, "is not allowed, " + reason);
        }
    }

    /** The fault to report if someone sets a shared value for a key that was passed to {@link #refuse}. */
    Optional<String> refusal(String key) {
        return Optional.ofNullable(refused.get(key)).map(reason -> key + ": is not allowed, " + reason);
    }

    /** Adds a fault that a component has found, such as two options that exclude each other. */
    public void fault(String key, String message) {
        String shown = sources.find(key)
                .map(SettingSources.Given::text)
                .filter(text -> !text.isBlank())
                .map(text -> message.replace(text, SecretMask.value(key, text)))
                .orElse(message);
        faults.add(key + ": " + shown);
    }

    /** All faults, including given keys that were not declared. Call it after all options were read. */
    public List<String> faults() {
        LinkedHashSet<String> all = new LinkedHashSet<>(faults);
        all.addAll(sources.undeclared(declared.keySet()));
        return List.copyOf(all);
    }

    /** A sentence for each given setting that is ignored, because only an earlier release had it. */
    public List<String> warnings() {
        return sources.removed();
    }

    /** Checks the given settings of a part that is not used now, but can be used later. */
    public void checkUnused(Consumer<Settings> reader) {
        // A copy, because the reader may provide values.
        Settings part = new Settings(sources.copy());
        reader.accept(part);
        part.declared.forEach((key, value) -> {
            if (!declared.containsKey(key) && sources.find(key).isPresent()) {
                declared.put(key, value);
                part.faults.stream()
                        .filter(fault -> fault.startsWith(key + ":"))
                        .forEach(faults::add);
            }
        });
    }

    /** The faults in the values that were read, without those of unknown keys. */
    List<String> invalid() {
        return List.copyOf(faults);
    }

    /** The effective text of each declared key. */
    Map<String, String> texts() {
        Map<String, String> texts = new TreeMap<>();
        declared.forEach((key, value) -> texts.put(key, value.text()));
        return texts;
    }

    /** All declared settings, in the order of their keys. */
    public List<Setting> declared() {
        return declared.values().stream().map(DeclaredSetting::setting).toList();
    }

    /** All declared keys with their effective value and its source, in the order of the keys. Secrets are masked. */
    public List<String> effective() {
        return declared.values().stream().map(DeclaredSetting::toString).toList();
    }

    private <T> T read(String key, T fallback, boolean secret, Function<String, T> parser, String allowed) {
        return read(key, fallback, secret, String::valueOf, parser, allowed);
    }

    private <T> T read(
            String key,
            T fallback,
            boolean secret,
            Function<T, String> printer,
            Function<String, T> parser,
            String allowed) {
        Optional<SettingSources.Given> given = sources.find(key);
        Setting setting = new Setting(key, printer.apply(fallback), allowed);
        if (given.isEmpty()) {
            declared.put(key, new DeclaredSetting(setting, setting.fallback(), "default", secret));
            return fallback;
        }
        String text = given.get().text();
        declared.put(key, new DeclaredSetting(setting, text, given.get().source(), secret));
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException | ArithmeticException notAllowed) {
            reject(key, text, allowed);
            return fallback;
        }
    }

    private Optional<String> optional(String key, boolean secret, String allowed) {
        Optional<SettingSources.Given> given =
                sources.find(key).filter(value -> !value.text().isBlank());
        Setting setting = new Setting(key, "", allowed);
        declared.put(
                key,
                given.map(value -> new DeclaredSetting(setting, value.text(), value.source(), secret))
                        .orElse(new DeclaredSetting(setting, "", "not set", secret)));
        return given.map(SettingSources.Given::text);
    }

    private void reject(String key, String text, String allowed) {
        String source = sources.find(key).map(SettingSources.Given::source).orElse("default");
        faults.add(key + ": must be " + allowed + ", but is '" + SecretMask.value(key, text) + "' (" + source + ")");
    }

    private static <T extends Comparable<T>> T within(T value, T min, T max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw new IllegalArgumentException(value + " is out of range");
        }
        return value;
    }

    private static String wireName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
