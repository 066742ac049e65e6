package dev.bourse.release;

import dev.bourse.platform.process.Program;
import java.nio.file.Path;

/** The Java runtime of the container image and the Linux sandbox archive, made from the running JDK by jlink. */
final class JavaRuntime {
    /** All of Java SE, what libraries load by reflection, and jcmd with the flight recorder for operators. */
    private static final String MODULES = "java.se,jdk.unsupported,jdk.management,jdk.management.agent,jdk.net,"
            + "jdk.naming.dns,jdk.zipfs,jdk.charsets,jdk.security.auth,jdk.jcmd,jdk.jfr,jdk.management.jfr";

    private JavaRuntime() {}

    /** @param folder must not exist */
    static void link(Path folder) {
        Program.runOrThrow(
                Path.of(System.getProperty("java.home"), "bin", "jlink").toString(),
                "--add-modules=" + MODULES,
                "--no-header-files",
                "--no-man-pages",
                "--generate-cds-archive",
                "--output=" + folder);
    }
}
