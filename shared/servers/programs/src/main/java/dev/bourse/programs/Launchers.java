package dev.bourse.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Debian's programs expect their libraries, headers and fonts below {@code /usr}. A launcher is a script that points a
 * program to those in an unpacked tree and then executes the program, so callers need no special environment.
 */
final class Launchers {
    private Launchers() {}

    /** Writes a launcher into a folder for each program. */
    static void write(Path root, List<Path> programs, Path folder) throws IOException {
        Folders.create(folder);
        String libraries = Stream.of(
                        "/usr/lib/*-linux-*", "/lib/*-linux-*", "/usr/lib/*-linux-*/pulseaudio", "/usr/lib")
                .flatMap(pattern -> Folders.matching(root, pattern).stream())
                .map(Path::toString)
                .collect(Collectors.joining(":"));
        StringBuilder script = new StringBuilder("#!/bin/sh\n");
        if (!libraries.isEmpty()) {
            Stream.of("LD_LIBRARY_PATH", "LIBRARY_PATH", "LD_RUN_PATH")
                    .forEach(variable -> script.append(export(variable, libraries)));
        }
        script.append(export("CPLUS_INCLUDE_PATH", root.resolve("usr/include").toString()));
        if (Files.isDirectory(root.resolve("usr/share/fonts")) && !Files.exists(Path.of("/etc/fonts/fonts.conf"))) {
            script.append(export("FONTCONFIG_FILE", fonts(root).toString()));
        }
        for (Path program : programs) {
            Path launcher = folder.resolve(program.getFileName());
            Files.writeString(launcher, script + "exec " + quoted(program.toString()) + " \"$@\"\n");
            Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private static Path fonts(Path root) throws IOException {
        return Files.writeString(root.resolve("fonts.conf"), """
            <fontconfig>
              <dir prefix="relative">usr/share/fonts</dir>
              <cachedir prefix="xdg">fontconfig</cachedir>
              <include ignore_missing="yes" prefix="relative">etc/fonts/conf.avail</include>
            </fontconfig>
            """);
    }

    private static String export(String variable, String value) {
        return "export " + variable + "=" + quoted(value) + "\n";
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
