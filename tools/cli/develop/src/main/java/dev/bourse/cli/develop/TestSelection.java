package dev.bourse.cli.develop;

import java.io.IOException;
import java.io.UncheckedIOException;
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
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the names of tests and folders into the call of Maven that builds what they need and runs only them. */
final class TestSelection {
    /** The groups are the module, the class below {@code java}, and its kind. */
    private static final Pattern TEST = Pattern.compile("(.+)/src/test/java/(.+(Test|IT))\\.java");

    private static final Set<String> NO_SOURCES = Set.of("target", "node_modules", ".git", ".bourse");
    /** The folders whose tests Node.js runs, in the module webroot. */
    private static final List<String> PAGE = List.of("webroot", "clients/typescript");

    private final Path root;
    private final List<Path> files;
    private final Set<String> modules = new TreeSet<>();
    private final Set<String> unitTests = new TreeSet<>();
    private final Set<String> integrationTests = new TreeSet<>();

    TestSelection(Path root) throws IOException {
        this.root = root;
        this.files = testFiles(root);
    }

    /**
     * Adds a class such as {@code OrderBookTest}, one of its methods after a {@code #}, or all tests below a path.
     *
     * @param name a path counts from the root of the tree
     * @throws IllegalArgumentException if no test has this name or lies there
     */
    TestSelection add(String name) {
        String type = name.replaceFirst("#.*", "");
        Path place = root.relativize(root.resolve(type).normalize());
        boolean isPage = Files.exists(root.resolve(place))
                && PAGE.stream().map(Path::of).anyMatch(page -> page.startsWith(place) || place.startsWith(page));
        Predicate<Path> isMeant = file -> file.startsWith(place) || file.endsWith(type + ".java");
        List<Path> found = files.stream().filter(isMeant).toList();
        if (found.isEmpty() && !isPage) {
            throw new IllegalArgumentException(
                    "'" + type + "' is neither a class of tests nor a folder with tests" + similarTo(type));
        }
        String method = name.substring(type.length()).replace("#", "");
        if (method.matches("\\w+") && found.stream().noneMatch(file -> declares(file, method))) {
            throw new IllegalArgumentException(type + " has no method '" + method + "'");
        }
        found.forEach(file -> add(file, name.substring(type.length())));
        if (isPage) {
            modules.add("webroot");
        }
        return this;
    }

    private boolean declares(Path file, String method) {
        try {
            return Files.readString(root.resolve(file)).contains(" " + method + "(");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private void add(Path file, String method) {
        Matcher test = TEST.matcher(file.toString());
        if (test.matches()) {
            modules.add(test.group(1));
            (test.group(3).equals("IT") ? integrationTests : unitTests).add(test.group(2) + ".java" + method);
        }
    }

    /** Leaves out the classes named {@code *IT}, which alone may start processes. */
    TestSelection withoutIntegrationTests() {
        if (unitTests.isEmpty() && !modules.contains("webroot")) {
            throw new IllegalArgumentException("--quick runs only unit tests, and the named ones are none");
        }
        integrationTests.clear();
        return this;
    }

    boolean hasIntegrationTests() {
        return !integrationTests.isEmpty();
    }

    String mavenArguments() {
        boolean releases = hasIntegrationTests() && modules.contains("tools/release");
        // The browser tests, which an IT of tools/cli starts, are compiled with the page's own tests.
        boolean page = modules.contains("webroot") || selects("LiveMarketIT") || selects("SandboxBrowserIT");
        return "-pl %s -am -Dtest=%s -Dsurefire.failIfNoSpecifiedTests=false -Dpage-tests.skip=%s %s %s"
                .formatted(
                        String.join(",", modules),
                        unitTests.isEmpty() ? "none" : String.join(",", unitTests),
                        !page,
                        modules.contains("tools/release") ? "-Prelease" : "",
                        hasIntegrationTests()
                                ? "-Dit.test=%s -Dfailsafe.failIfNoSpecifiedTests=false -Dfat-jars.skip=%s verify"
                                        .formatted(
                                                String.join(",", integrationTests), !releases && !selects("FatJarIT"))
                                : "test");
    }

    private boolean selects(String integrationTest) {
        return integrationTests.stream().anyMatch(name -> name.contains("/" + integrationTest + "."));
    }

    private String similarTo(String name) {
        String stem = name.toLowerCase(Locale.ROOT).replaceFirst("(tests?|it)$", "");
        List<String> similar = files.stream()
                .map(file -> String.valueOf(file.getFileName()).replace(".java", ""))
                .filter(type -> type.toLowerCase(Locale.ROOT).contains(stem))
                .sorted(Comparator.comparingInt(String::length))
                .limit(3)
                .toList();
        return similar.isEmpty() ? "" : ", did you mean " + String.join(" or ", similar) + "?";
    }

    private static List<Path> testFiles(Path root) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return !folder.equals(root) && NO_SOURCES.contains(String.valueOf(folder.getFileName()))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (TEST.matcher(root.relativize(file).toString()).matches()) {
                    files.add(root.relativize(file));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path unreadable, IOException failure) {
                // Such as the data of a Bourse that another user has run here.
                return FileVisitResult.CONTINUE;
            }
        });
        return files.stream().sorted().toList();
    }
}
