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
    private final boolean all;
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
    record Chosen(String module, String selector, int bytes) {}

    private record Source(Path file, String module, String type, String text) {
        /** Whether the class declares a method, or could inherit it. */
        boolean mayHave(String method) {
            return text.contains(" " + method + "(")
                    || text.contains(type.replaceFirst(".*\\.", "class ") + " extends ");
        }
    }

    /** @param all whether a folder includes its tests with the tag {@code long}, as a named class always does */
    TestSelection(Path root, boolean all) throws IOException {
        this.root = root;
        this.all = all;
        this.sources = sources(root);
    }

    /**
     * Adds a class such as {@code OrderBookTest}, one of its methods after a {@code #}, or all tests below a path.
     *
     * @param name a path counts from the root of the tree, which is {@code .}
     * @throws IllegalArgumentException if no test has this name or lies there
     */
    TestSelection add(String name) {
        String type = name.replaceFirst("#.*", "");
        Path place = root.resolve(type).normalize();
        boolean isFolder = Files.isDirectory(place);
        boolean isPage = Files.exists(place)
                && PAGE.stream().map(root::resolve).anyMatch(page -> page.startsWith(place) || place.startsWith(page));
        List<Source> found = sources.stream()
                .filter(source ->
                        source.file().startsWith(place) || source.file().endsWith(type + ".java"))
                .toList();
        if (found.isEmpty() && !isPage) {
            throw new IllegalArgumentException(
                    "'" + type + "' is neither a class of tests nor a folder with tests" + similarTo(type));
        }
        String method = name.substring(type.length()).replace("#", "");
        if (method.matches("\\w+") && found.stream().noneMatch(source -> source.mayHave(method))) {
            throw new IllegalArgumentException(type + " has no method '" + method + "'");
        }
        for (Source source : found) {
            Chosen chosen = new Chosen(
                    source.module(),
                    source.type() + name.substring(type.length()),
                    source.text().length());
            quick.add(chosen);
            if (!isFolder) {
                named.add(source.type().replaceFirst(".*\\.", "") + name.substring(type.length()));
            }
            if ((all || !isFolder) && source.text().contains(LONG)) {
                slow.add(chosen);
            }
        }
        hasPage |= isPage;
        return this;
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

    /** Whether the unit tests of the page and of the TypeScript client are chosen. */
    boolean hasPage() {
        return hasPage;
    }

    /** Whether a test may start other programs, as only the classes named {@code *IT} do. */
    boolean hasIntegrationTests() {
        return quick.stream().anyMatch(chosen -> chosen.selector().matches(".*IT(#.*)?"));
    }

    private String similarTo(String name) {
        String stem = name.toLowerCase(Locale.ROOT).replaceFirst("(tests?|it)$", "");
        List<String> similar = sources.stream()
                .map(source -> source.type().replaceFirst(".*\\.", ""))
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
