package dev.bourse.sandbox.seal;

import static dev.bourse.sandbox.seal.SmallFolder.below;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a program has changed in its private file system. Use it after the program exits, while the network is open. */
public final class FileChanges {
    private static final int MAX_LINES_PER_KIND = 12;

    private final FileLayers layers;
    private final Path view;
    private final Path relayFolder;
    private final WritablePaths writable;
    private final Map<Path, BasicFileAttributes> atStart;

    private enum Kind {
        MODIFIED,
        DELETED,
        CREATED
    }

    /** @param view the root as the program sees it */
    FileChanges(FileLayers layers, Path view, Path relayFolder, WritablePaths writable) throws IOException {
        this.layers = layers;
        this.view = view;
        this.relayFolder = relayFolder;
        this.writable = writable;
        atStart = layers.list(Integer.MAX_VALUE);
    }

    /** Copies the writable paths that the program has created to the real file system. */
    public void saveWritable() throws IOException {
        if (!Files.exists(view)) {
            throw new IOException("the bot's file changes are lost, because the relay process has exited");
        }
        for (Path path : writable.missing()) {
            if (Files.exists(below(view, path), NOFOLLOW_LINKS)) {
                Files.createDirectories(Objects.requireNonNull(path.getParent()));
                Program.Result copy =
                        Program.run("cp", "-RPpT", below(view, path).toString(), path.toString());
                if (copy.code() != 0) {
                    throw new IOException("cannot save --write " + path + ": " + copy.text());
                }
            }
        }
    }

    /** The other changes, as lines such as {@code modified /srv/bot/trades.db}. Long lists are summarised by folder. */
    public List<String> discarded() throws IOException {
        Map<Kind, List<Path>> changes = new EnumMap<>(Kind.class);
        for (Path file : touched()) {
            if (!file.startsWith(relayFolder) && !writable.contains(file)) {
                compare(file)
                        .ifPresent(kind -> changes.computeIfAbsent(kind, _ -> new ArrayList<>())
                                .add(file));
            }
        }
        List<String> lines = new ArrayList<>();
        changes.forEach((kind, files) -> {
            Set<Path> parents = files.stream().map(Path::getParent).collect(Collectors.toSet());
            List<Path> leaves =
                    files.stream().filter(file -> !parents.contains(file)).toList();
            for (String line : summarise(Path.of("/"), leaves, MAX_LINES_PER_KIND)) {
                lines.add("%-8s %s".formatted(kind.name().toLowerCase(Locale.ROOT), line.replaceAll("\\p{Cc}", "?")));
            }
        });
        return lines;
    }

    /** The real paths that the program may have changed. */
    private Set<Path> touched() throws IOException {
        Map<Path, BasicFileAttributes> atExit = layers.list(Integer.MAX_VALUE);
        Set<Path> touched = new TreeSet<>();
        atStart.keySet().stream()
                .filter(file -> !atExit.containsKey(file))
                .map(layers::original)
                .forEach(touched::add);
        atExit.forEach((file, now) -> {
            BasicFileAttributes before = atStart.get(file);
            if (before == null || !version(before).equals(version(now))) {
                touched.add(layers.original(file));
            }
            if (before == null && now.isDirectory()) {
                touched.addAll(hiddenEntries(layers.original(file)));
            }
        });
        return touched;
    }

    private static List<Object> version(BasicFileAttributes file) {
        return List.of(file.fileKey(), file.size(), file.lastModifiedTime());
    }

    /** An overlay has no record of the former entries of a folder that was deleted and created again. */
    private List<Path> hiddenEntries(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> Files.notExists(below(view, entry), NOFOLLOW_LINKS))
                    .toList();
        } catch (IOException newFolder) {
            return List.of();
        }
    }

    private Optional<Kind> compare(Path original) {
        Path copy = below(view, original);
        boolean existed = Files.exists(original, NOFOLLOW_LINKS);
        if (existed != Files.exists(copy, NOFOLLOW_LINKS)) {
            return Optional.of(existed ? Kind.DELETED : Kind.CREATED);
        }
        return existed && !hasSameContent(original, copy) ? Optional.of(Kind.MODIFIED) : Optional.empty();
    }

    /** An overlay copies a file when it is opened for writing, even if nothing is written. */
    private static boolean hasSameContent(Path original, Path copy) {
        if (!Files.isRegularFile(original, NOFOLLOW_LINKS) || !Files.isRegularFile(copy, NOFOLLOW_LINKS)) {
            return Files.isDirectory(original, NOFOLLOW_LINKS) && Files.isDirectory(copy, NOFOLLOW_LINKS);
        }
        try {
            return Files.mismatch(original, copy) < 0;
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Shares the lines among the folder's entries, smallest first, so that a large cache cannot hide a database. */
    private static List<String> summarise(Path folder, List<Path> files, int maxLines) {
        if (files.size() <= maxLines) {
            return files.stream().map(Path::toString).toList();
        }
        Map<Path, List<Path>> byEntry = files.stream()
                .filter(file -> !file.equals(folder))
                .collect(Collectors.groupingBy(file -> file.getName(folder.getNameCount())));
        if (byEntry.size() > maxLines) {
            return List.of(files.size() + " files in " + folder + ", such as " + folder.relativize(files.getFirst()));
        }
        List<Map.Entry<Path, List<Path>>> entries = new ArrayList<>(byEntry.entrySet());
        entries.sort(Comparator.comparingInt(entry -> entry.getValue().size()));
        List<String> lines = new ArrayList<>();
        while (!entries.isEmpty()) {
            int share = (maxLines - lines.size()) / entries.size();
            Map.Entry<Path, List<Path>> entry = entries.removeFirst();
            lines.addAll(summarise(folder.resolve(entry.getKey()), entry.getValue(), share));
        }
        return lines;
    }
}
