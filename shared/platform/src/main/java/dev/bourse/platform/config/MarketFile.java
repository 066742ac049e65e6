package dev.bourse.platform.config;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A market file in YAML, with the line of each value. Single values stay texts, so that the symbols {@code ON} and
 * {@code 0700} and the price {@code 0.10} are read as they were written. The gateway checks and applies its assets and
 * instruments, and all processes read its calendar.
 *
 * @param name names the file in messages
 * @param sha256 of the file's text, in hexadecimal digits
 * @param sections those of {@code calendar}, {@code assets} and {@code instruments} that the file has
 */
public record MarketFile(String name, String sha256, Map<String, Entry> sections) {
    private static final List<String> SECTIONS = List.of("calendar", "assets", "instruments");
    private static final int MAX_DEPTH = 8;
    /** Enough for every instrument of the largest market to refer to shared rules. */
    private static final int MAX_ALIASES = 200_000;

    private static final int MAX_CHARACTERS = 32 << 20;
    /** With aliases expanded, a file may have this many values, plus four for each of its characters. */
    private static final int FREE_VALUES = 100_000;

    /**
     * A value of the file.
     *
     * @param line from 1
     * @param value a text, a list of entries, entries by their names, or null
     */
    public record Entry(int line, @Nullable Object value) {
        /** The entries by their names, empty if this is no mapping. */
        @SuppressWarnings("unchecked") // The parser makes no other maps.
        public Optional<Map<String, Entry>> fields() {
            return value instanceof Map<?, ?> fields ? Optional.of((Map<String, Entry>) fields) : Optional.empty();
        }

        /** The entries, empty if this is no list. */
        @SuppressWarnings("unchecked") // The parser makes no other lists.
        public Optional<List<Entry>> items() {
            return value instanceof List<?> items ? Optional.of((List<Entry>) items) : Optional.empty();
        }
    }

    /** Reads the file of the setting {@code market}, if there is one. Its faults become faults of the settings. */
    public static Optional<MarketFile> from(Settings settings) {
        Consumer<String> faults = fault -> settings.fault(MarketOptions.FILE, fault);
        return settings.readableFile(MarketOptions.FILE).flatMap(file -> read(file, faults));
    }

    private static Optional<MarketFile> read(Path file, Consumer<String> faults) {
        try {
            return parse(file.toString(), Files.readString(file), faults);
        } catch (IOException unreadable) {
            faults.accept(file + " cannot be read as UTF-8 text");
            return Optional.empty();
        }
    }

    /**
     * Reads the text of a file. The result is empty if the text is no mapping in YAML.
     *
     * @param faults receives each fault with its place
     */
    public static Optional<MarketFile> parse(String name, String text, Consumer<String> faults) {
        return parse(name, text, SECTIONS, faults);
    }

    /** Reads the text of a file that describes a market in other sections, such as the scenario of a simulation. */
    public static Optional<MarketFile> parse(String name, String text, List<String> allowed, Consumer<String> faults) {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(MAX_ALIASES);
        options.setCodePointLimit(MAX_CHARACTERS);
        MarketFile file = new MarketFile(name, sha256(text), new LinkedHashMap<>());
        try {
            if (!(new Yaml(options).compose(new StringReader(text)) instanceof MappingNode root)) {
                faults.accept(file.at(1) + "the file has no sections, expected any of " + allowed);
                return Optional.empty();
            }
            requireBounded(root, 0, new int[] {FREE_VALUES + 4 * text.length()});
            file.fields(root, 1, faults).forEach((section, entry) -> {
                if (allowed.contains(section)) {
                    file.sections.put(section, entry);
                } else {
                    faults.accept(
                            file.at(entry.line()) + "The field " + section + " is unknown, expected one of " + allowed);
                }
            });
            return Optional.of(file);
        } catch (MarkedYAMLException invalid) {
            faults.accept(file.at(invalid.getProblemMark().getLine() + 1) + "invalid YAML: " + invalid.getProblem());
        } catch (YAMLException invalid) {
            faults.accept(file.at(1) + "invalid YAML: " + invalid.getMessage());
        }
        return Optional.empty();
    }

    /** Aliases of aliases multiply, so a few lines can stand for more values than any memory holds. */
    private static void requireBounded(Node node, int depth, int[] allowed) {
        if (--allowed[0] < 0) {
            throw new YAMLException("nested aliases expand to too many values");
        }
        if (depth < MAX_DEPTH && node instanceof SequenceNode list) {
            list.getValue().forEach(item -> requireBounded(item, depth + 1, allowed));
        } else if (depth < MAX_DEPTH && node instanceof MappingNode mapping) {
            mapping.getValue().forEach(field -> requireBounded(field.getValueNode(), depth + 1, allowed));
        }
    }

    /** The beginning of a message about a line, such as {@code "market.yaml:12: "}. */
    public String at(int line) {
        return name + ":" + line + ": ";
    }

    private Entry entry(int line, Node node, int depth, Consumer<String> faults) {
        return new Entry(
                line,
                switch (node) {
                    case ScalarNode scalar -> scalar.getTag().equals(Tag.NULL) ? null : scalar.getValue();
                    case SequenceNode list
                    when depth < MAX_DEPTH ->
                        list.getValue().stream()
                                .map(item -> entry(line(item), item, depth + 1, faults))
                                .toList();
                    case MappingNode mapping when depth < MAX_DEPTH -> fields(mapping, depth + 1, faults);
                    default -> throw new YAMLException("line " + line + " is more than " + MAX_DEPTH + " levels deep");
                });
    }

    /** The key {@code <<} merges in the fields of other mappings. This mapping's own fields take precedence. */
    private Map<String, Entry> fields(MappingNode mapping, int depth, Consumer<String> faults) {
        Map<String, Entry> own = new LinkedHashMap<>();
        Map<String, Entry> merged = new LinkedHashMap<>();
        for (NodeTuple field : mapping.getValue()) {
            Entry entry = entry(line(field.getKeyNode()), field.getValueNode(), depth, faults);
            List<Entry> sources = entry.items().orElse(List.of(entry));
            if (!(field.getKeyNode() instanceof ScalarNode key)) {
                faults.accept(at(entry.line()) + "the name of a field must be a string");
            } else if (key.getTag().equals(Tag.MERGE)
                    && sources.stream().allMatch(source -> source.fields().isPresent())) {
                sources.forEach(source -> source.fields().orElseThrow().forEach(merged::putIfAbsent));
            } else if (own.putIfAbsent(key.getValue(), entry) != null) {
                faults.accept(at(entry.line()) + key.getValue() + " is given twice");
            }
        }
        merged.forEach(own::putIfAbsent);
        return own;
    }

    private static int line(Node node) {
        return node.getStartMark().getLine() + 1;
    }

    private static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
