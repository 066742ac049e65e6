package dev.bourse.platform.config;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.MalformedInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The sources of a process's settings. They are a settings file in Java's properties format, environment variables such
 * as {@code BOURSE_WEB_PORT} for {@code web.port}, and the command line. The command line has {@code --web.port=8080},
 * {@code --web.port 8080}, or {@code --web.open} for true. It overrides the environment, which overrides the file. All
 * of them override the configuration that the processes share in Redis.
 */
public final class SettingSources {
    /** The source of values from Redis, as the user sees it. */
    static final String SHARED = "configuration in Redis";

    /** The source of the defaults that one group sets for another. */
    static final String PROVIDED = "this process";

    private static final String PREFIX = "BOURSE_";
    /** Variables of the launcher script and the tests. */
    private static final Set<String> NOT_SETTINGS = Set.of(
            "BOURSE_DATA",
            "BOURSE_CHROMIUM",
            "BOURSE_HEAP",
            "BOURSE_JAVA_OPTIONS",
            "BOURSE_POSTGRES",
            Plugins.VARIABLE);
    /**
     * Groups whose settings a shared file or environment may contain. Settings of groups that this process does not run
     * are ignored there, because they cannot be checked. On the command line they are faults.
     */
    private static final Set<String> GROUPS = Set.of(
            "data",
            "state",
            "classification",
            "web",
            "exchange",
            "gateway",
            "marketdata",
            "reporting",
            "history",
            "fix",
            "calendar",
            "redis",
            "database");

    private final Map<String, String> arguments = new LinkedHashMap<>();
    private final Map<String, String> environment = new TreeMap<>();
    private final Map<String, String> file = new TreeMap<>();
    private final Map<String, String> shared = new TreeMap<>();
    private final Map<String, String> provided = new TreeMap<>();
    private final List<String> faults = new ArrayList<>();
    private String fileName = "";

    /**
     * @param text the value
     * @param source the file, variable or option with the value
     */
    record Given(String text, String source) {}

    private SettingSources() {}

    /** Reads all sources. A source that cannot be read becomes a fault. */
    public static SettingSources read(List<String> arguments, Map<String, String> environment) {
        SettingSources sources = new SettingSources();
        sources.readArguments(arguments);
        environment.forEach((name, value) -> {
            // Kubernetes adds variables such as NAME_PORT=tcp://... for each service to every container. They are not
            // settings.
            if (name.startsWith(PREFIX) && !NOT_SETTINGS.contains(name) && !isServiceLink(name, value)) {
                sources.environment.put(name, value);
            }
        });
        String config = sources.arguments.remove("config");
        if (config == null) {
            config = sources.environment.remove(PREFIX + "CONFIG");
        }
        if (config != null) {
            sources.readFile(config);
        }
        return sources;
    }

    /** Settings as the arguments of a process, in their order and in a list that can be changed. */
    public static List<String> asArguments(Map<String, String> settings) {
        List<String> arguments = new ArrayList<>();
        settings.forEach((key, value) -> arguments.add("--" + key + "=" + value));
        return arguments;
    }

    static SettingSources commandLine(Map<String, String> values) {
        SettingSources sources = new SettingSources();
        sources.arguments.putAll(values);
        return sources;
    }

    /**
     * The same sources with another shared configuration. Keys that must be local are left out, see
     * {@link SharedSettings}. Unknown keys are ignored, because they may belong to other processes or releases. Removed
     * settings are kept for their warning.
     */
    public SettingSources withShared(Map<String, String> configuration) {
        SettingSources sources = copy();
        sources.shared.clear();
        configuration.forEach((key, value) -> {
            if (SharedSettings.refusal(key, value).isEmpty() || RemovedSettings.KEYS.contains(key)) {
                sources.shared.put(key, value);
            }
        });
        return sources;
    }

    /** The same sources without the local values of some keys. */
    SettingSources withoutLocal(Set<String> keys) {
        SettingSources sources = copy();
        sources.arguments.keySet().removeAll(keys);
        sources.file.keySet().removeAll(keys);
        keys.forEach(key -> sources.environment.remove(variable(key)));
        return sources;
    }

    SettingSources copy() {
        SettingSources sources = new SettingSources();
        sources.arguments.putAll(arguments);
        sources.environment.putAll(environment);
        sources.file.putAll(file);
        sources.provided.putAll(provided);
        sources.faults.addAll(faults);
        sources.shared.putAll(shared);
        sources.fileName = fileName;
        return sources;
    }

    /** The settings of the command line, by key. */
    public Map<String, String> arguments() {
        return Map.copyOf(arguments);
    }

    /** The settings file, if there is one. */
    public Optional<String> configFile() {
        return fileName.isEmpty() ? Optional.empty() : Optional.of(fileName);
    }

    List<String> faults() {
        return List.copyOf(faults);
    }

    Optional<Given> find(String key) {
        if (arguments.containsKey(key)) {
            return Optional.of(new Given(arguments.get(key), "--" + key));
        }
        String variable = variable(key);
        if (environment.containsKey(variable)) {
            return Optional.of(new Given(environment.get(variable), variable));
        }
        if (file.containsKey(key)) {
            return Optional.of(new Given(file.get(key), fileName));
        }
        if (shared.containsKey(key)) {
            return Optional.of(new Given(shared.get(key), SHARED));
        }
        return Optional.ofNullable(provided.get(key)).map(text -> new Given(text, PROVIDED));
    }

    /** The option, variable or file that overrides the shared configuration of this key. */
    Optional<String> localSource(String key) {
        return find(key).map(Given::source).filter(source -> !source.equals(SHARED));
    }

    /** Sets a value that every other source overrides. */
    void provide(String key, String text) {
        provided.put(key, text);
    }

    /** A warning for each given key that only an earlier release had. */
    List<String> removed() {
        return RemovedSettings.KEYS.stream()
                .flatMap(key -> find(key).stream()
                        .map(given -> key + " (" + given.source() + ") is no longer a setting and has no effect"))
                .toList();
    }

    /** A fault for each given key that was not declared, unless an earlier release had it. */
    List<String> undeclared(Set<String> declared) {
        List<String> unknown = new ArrayList<>();
        for (String key : arguments.keySet()) {
            if (!declared.contains(key) && !RemovedSettings.KEYS.contains(key)) {
                unknown.add("--" + key + " is not known"
                        + Spelling.nearest(key, declared)
                                .map(nearest -> ", did you mean --" + nearest + "?")
                                .orElse("; --help lists the settings"));
            }
        }
        Set<String> sections = sections(declared);
        for (String key : file.keySet()) {
            if (!declared.contains(key) && !RemovedSettings.KEYS.contains(key) && isForThisProcess(key, sections)) {
                unknown.add(key + " in " + fileName + " is not known" + suggestion(key, declared));
            }
        }
        List<String> variables = declared.stream().map(SettingSources::variable).toList();
        List<String> removed =
                RemovedSettings.KEYS.stream().map(SettingSources::variable).toList();
        for (String name : environment.keySet()) {
            String section = name.substring(PREFIX.length()).split("_", 2)[0].toLowerCase(Locale.ROOT);
            if (!variables.contains(name) && !removed.contains(name) && isForThisProcess(section, sections)) {
                unknown.add("environment variable " + name + " is not known" + suggestion(name, variables));
            }
        }
        return unknown;
    }

    private static boolean isForThisProcess(String key, Set<String> sections) {
        String section = key.split("\\.", 2)[0];
        return sections.contains(section) || !GROUPS.contains(section);
    }

    private static Set<String> sections(Set<String> declared) {
        return declared.stream().map(key -> key.split("\\.", 2)[0]).collect(Collectors.toUnmodifiableSet());
    }

    private static String suggestion(String key, Collection<String> known) {
        return Spelling.nearest(key, known)
                .map(nearest -> ", did you mean " + nearest + "?")
                .orElse("");
    }

    /** The environment variable of a setting. */
    public static String variable(String key) {
        return PREFIX + key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    private static boolean isServiceLink(String name, String value) {
        return value.startsWith("tcp://")
                || name.endsWith("_SERVICE_HOST")
                || name.contains("_SERVICE_PORT")
                || name.matches(".*_PORT_\\d+_TCP_.*");
    }

    private void readArguments(List<String> given) {
        for (int i = 0; i < given.size(); i++) {
            String argument = given.get(i);
            if (!argument.startsWith("--") || argument.length() == 2) {
                faults.add("'" + SecretMask.text(argument) + "' is not an option, options look like --web.port=8080");
                continue;
            }
            int equals = argument.indexOf('=');
            String key = equals < 0 ? argument.substring(2) : argument.substring(2, equals);
            String value = "true";
            if (equals >= 0) {
                value = argument.substring(equals + 1);
            } else if (i + 1 < given.size() && !given.get(i + 1).startsWith("--")) {
                value = given.get(++i);
            }
            if (arguments.put(key, value) != null) {
                faults.add("--" + key + " is given twice");
            }
        }
    }

    private void readFile(String name) {
        fileName = name;
        Properties properties = new Properties() {
            @Override
            public synchronized Object put(Object key, Object value) {
                if (containsKey(key)) {
                    faults.add(key + " is given twice in " + name);
                }
                return super.put(key, value);
            }
        };
        try (Reader reader = Files.newBufferedReader(Path.of(name))) {
            properties.load(reader);
            properties.forEach((key, value) -> file.put((String) key, ((String) value).strip()));
        } catch (MalformedInputException | IllegalArgumentException notProperties) {
            faults.add("--config " + name + ": is not a UTF-8 properties file (" + notProperties.getMessage() + ")");
        } catch (IOException unreadable) {
            faults.add("--config " + name + ": cannot be read, specify an existing properties file");
        }
    }
}
