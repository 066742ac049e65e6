package dev.bourse.cli.develop;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The tests that one run consists of: a whole tier, or the classes, methods and folders that the user has named. */
final class TestSelection {
    /** The groups are the module, and the class below {@code java}. */
    private static final Pattern TEST = Pattern.compile("(.+)/src/test/java/(.+(?:Test|IT))\\.java");

    /** {@code TreeTest} makes sure that no test has this tag in another spelling, or inherits it. */
    private static final String LONG = "@Tag(\"long\")";

    private static final Set<String> NO_SOURCES = Set.of("target", "node_modules", ".git", ".bourse");
    /** The folders whose tests Node.js runs, in the module webroot. */
    private static final List<Path> PAGE = List.of(Path.of("webroot"), Path.of("clients/typescript"));

    private final Path root;
    private final TestTier tier;
    private final List<Source> sources;
    private final List<Chosen> quick = new ArrayList<>();
    private final List<Chosen> slow = new ArrayList<>();
    private final List<String> named = new ArrayList<>();
    private boolean hasPage;

    /**
     * Tests of one class.
     *
     * @param selector the class's full name, with {@code #} and a method if only that is chosen
     * @param bytes the size of the source, as a guess of how long its tests take
     */
    record Chosen(String module, String selector, int bytes) {
        String simpleName() {
            return selector.replaceFirst("#.*", "").replaceFirst(".*\\.", "");
        }
    }

    private record Source(Path file, String module, String type, String text) {
        String simpleName() {
            return type.replaceFirst(".*\\.", "");
        }

        /** Whether the class declares a method, or could inherit it. */
        boolean mayHave(String method) {
            return text.contains(" " + method + "(") || text.contains("class " + simpleName() + " extends ");
        }
    }

    /** @param tier limits the tests of a folder. A named class always runs all its tests */
    TestSelection(Path root, TestTier tier) throws IOException {
        this.root = root;
        this.tier = tier;
        this.sources = sources(root);
    }

    /**
     * Adds a class such as {@code OrderBookTest}, one of its methods after a {@code #}, or the tests that cover a path.
     *
     * @param name a path is relative to the root of the tree, which is {@code .}
     * @throws IllegalArgumentException if that selects no test
     */
    TestSelection add(String name) {
        String type = name.replaceFirst("#.*", "");
        String suffix = name.substring(type.length());
        Path place = root.resolve(type).normalize();
        if (type.isBlank() || !place.startsWith(root)) {
            throw new IllegalArgumentException("'" + type + "' is neither a test class nor a path in the repository");
        }
        List<Source> classes = Files.isDirectory(place) ? List.of() : find(type);
        if (classes.isEmpty() && Files.exists(place) && suffix.isEmpty()) {
            addCovering(place, name);
            return this;
        }
        if (classes.isEmpty()) {
            throw new IllegalArgumentException(
                    "'" + type + "' is neither a test class nor a path in the repository" + similarTo(type));
        }
        String method = suffix.replace("#", "");
        if (method.matches("\\w+") && classes.stream().noneMatch(source -> source.mayHave(method))) {
            throw new IllegalArgumentException(type + " has no method '" + method + "'");
        }
        for (Source source : classes) {
            choose(source, suffix, true);
            named.add(source.simpleName() + suffix);
        }
        return this;
    }

    private void addCovering(Path place, String name) {
        boolean isPage =
                PAGE.stream().map(root::resolve).anyMatch(page -> page.startsWith(place) || place.startsWith(page));
        List<Source> covering = CoveringTests.of(root.relativize(place)).stream()
                .flatMap(tests -> find(tests).stream())
                .filter(source -> tier.includes(source.module(), source.simpleName()))
                .sorted(Comparator.comparing(Source::file))
                .toList();
        if (covering.isEmpty() && !isPage) {
            throw new IllegalArgumentException(
                    "no " + (tier == TestTier.INTEGRATION ? "integration " : "") + "test covers '" + name + "'");
        }
        covering.forEach(source -> choose(source, "", tier == TestTier.ALL));
        hasPage |= isPage;
    }

    /** The test classes with this name, or below this path. */
    private List<Source> find(String name) {
        Path place = root.resolve(name).normalize();
        return sources.stream()
                .filter(source ->
                        source.file().startsWith(place) || source.file().endsWith(name + ".java"))
                .toList();
    }

    private void choose(Source source, String method, boolean withLongTests) {
        Chosen chosen = new Chosen(
                source.module(), source.type() + method, source.text().length());
        quick.add(chosen);
        if (withLongTests && source.text().contains(LONG)) {
            slow.add(chosen);
        }
    }

    TestTier tier() {
        return tier;
    }

    /** The classes whose tests without the tag {@code long} are chosen. */
    List<Chosen> quickTests() {
        return quick.stream().distinct().toList();
    }

    /** The classes whose tests with the tag {@code long} are also chosen. */
    List<Chosen> longTests() {
        return slow.stream().distinct().toList();
    }

    /** The classes and methods that the user has named, as {@code CLASS} or {@code CLASS#METHOD}. */
    List<String> named() {
        return List.copyOf(named);
    }

    /** Whether the web UI and the TypeScript client are chosen. */
    boolean hasPage() {
        return hasPage;
    }

    /** Whether a test may start other programs, as only the classes named {@code *IT} do. */
    boolean startsPrograms() {
        return integrationTests().findAny().isPresent();
    }

    /** Whether a test may need more than the smoke tests do, such as Python or third-party trading clients. */
    boolean needsAllPrograms() {
        return !integrationTests().allMatch(TestTier.SMOKE_TESTS::contains);
    }

    private Stream<String> integrationTests() {
        return quick.stream().map(Chosen::simpleName).filter(type -> type.endsWith("IT"));
    }

    private String similarTo(String name) {
        String stem = name.toLowerCase(Locale.ROOT).replaceFirst("(tests?|it)$", "");
        List<String> similar = sources.stream()
                .map(Source::simpleName)
                .filter(type -> type.toLowerCase(Locale.ROOT).contains(stem))
                .sorted(Comparator.comparingInt(String::length))
                .limit(3)
                .toList();
        return similar.isEmpty() ? "" : ", did you mean " + String.join(" or ", similar) + "?";
    }

    private static List<Source> sources(Path root) throws IOException {
        List<Source> sources = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return !folder.equals(root) && NO_SOURCES.contains(String.valueOf(folder.getFileName()))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Matcher test = TEST.matcher(root.relativize(file).toString());
                if (test.matches()) {
                    sources.add(
                            new Source(file, test.group(1), test.group(2).replace('/', '.'), Files.readString(file)));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path unreadable, IOException failure) {
                // Skips unreadable files, such as the data of a Bourse that another user ran here.
                return FileVisitResult.CONTINUE;
            }
        });
        return sources.stream().sorted(Comparator.comparing(Source::file)).toList();
    }
}
