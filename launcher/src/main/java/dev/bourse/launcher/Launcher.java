package dev.bourse.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.util.Enumeration;
import java.util.jar.Manifest;

/**
 * The main class of every fat jar. It checks the version of Java, then starts the class that the manifest names as
 * {@code Bourse-Main-Class}. It is compiled for Java 8, so that an older JVM prints one clear line instead of a class
 * version error.
 */
public final class Launcher {
    static final int REQUIRED = 25;
    private static final String ATTRIBUTE = "Bourse-Main-Class";

    private Launcher() {}

    /**
     * Runs the application in the jar. Exits with code 1 if the JVM is too old or the manifest names no application.
     */
    public static void main(String[] arguments) throws Throwable {
        // Set this before the common pool starts. With a parallelism of 1, each call of Hazelcast starts a new thread.
        System.setProperty(
                "java.util.concurrent.ForkJoinPool.common.parallelism",
                System.getProperty("java.util.concurrent.ForkJoinPool.common.parallelism", "2"));
        String error = versionError(System.getProperty("java.specification.version"), System.getProperty("java.home"));
        if (error != null) {
            System.err.println(error);
            System.exit(1);
        }
        String application = mainClass(Launcher.class.getClassLoader());
        if (application == null) {
            System.err.println("bourse: this jar's manifest has no " + ATTRIBUTE + ", use one of the -fat.jar files");
            System.exit(1);
        }
        try {
            Class.forName(application).getMethod("main", String[].class).invoke(null, (Object) arguments);
        } catch (InvocationTargetException thrownByApplication) {
            throw thrownByApplication.getCause();
        }
    }

    /**
     * Returns the error message for a JVM of this specification version, such as "1.8" or "17". Returns null if the
     * version is new enough.
     */
    static String versionError(String specificationVersion, String home) {
        String feature =
                specificationVersion.startsWith("1.") ? specificationVersion.substring(2) : specificationVersion;
        if (Integer.parseInt(feature) >= REQUIRED) {
            return null;
        }
        return "bourse: needs Java " + REQUIRED + ", this is Java " + feature + " at " + home
                + ", set JAVA_HOME to a JDK " + REQUIRED + " or start it through ./bourse";
    }

    private static String mainClass(ClassLoader loader) throws IOException {
        Enumeration<URL> manifests = loader.getResources("META-INF/MANIFEST.MF");
        while (manifests.hasMoreElements()) {
            try (InputStream in = manifests.nextElement().openStream()) {
                String name = new Manifest(in).getMainAttributes().getValue(ATTRIBUTE);
                if (name != null) {
                    return name;
                }
            }
        }
        return null;
    }
}
