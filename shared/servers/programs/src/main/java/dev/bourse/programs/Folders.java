package dev.bourse.programs;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The folders of installed programs and of servers. Blocks. */
public final class Folders {
    private Folders() {}

    /** Creates a folder and its parents so that all users can read them, whatever the umask is. */
    public static void create(Path folder) throws IOException {
        Subprocess.run("mkdir", "-p", folder.toString());
    }

    /** Deletes a folder with its content, if it exists. */
    public static void delete(Path folder) throws IOException {
        Subprocess.run("rm", "-rf", folder.toString());
    }

    /** The folders below a root that match an absolute path with wildcards. The highest name comes first. */
    static List<Path> matching(Path root, String pattern) {
        List<Path> found = List.of(root);
        for (Path name : Path.of(pattern)) {
            found = found.stream()
                    .flatMap(parent -> children(parent, name.toString()).stream())
                    .toList();
        }
        return found;
    }

    private static List<Path> children(Path parent, String glob) {
        List<Path> children = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent, glob)) {
            entries.forEach(children::add);
        } catch (IOException ignored) {
            // A folder that this user cannot read has no program for this user.
        }
        children.sort(Comparator.reverseOrder());
        return children;
    }
}
