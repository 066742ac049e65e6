package dev.bourse.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** An older JVM prints one line with its version and a fix. */
class LauncherTest {
    @Test
    void anOlderJvmIsRejectedWithItsVersionItsLocationAndAFix() {
        assertThat(Launcher.versionError("17", "/usr/lib/jvm/17"))
                .isEqualTo(
                        "bourse: needs Java 25, this is Java 17 at /usr/lib/jvm/17, set JAVA_HOME to a JDK 25 or start"
                                + " it through ./bourse");
    }

    @Test
    void versionsSuchAs1Dot8AreUnderstood() {
        assertThat(Launcher.versionError("1.8", "/jre")).startsWith("bourse: needs Java 25, this is Java 8 at /jre,");
    }

    @Test
    void theRequiredVersionAndNewerOnesAreAccepted() {
        assertThat(Launcher.versionError("25", "/jdk")).isNull();
        assertThat(Launcher.versionError("26", "/jdk")).isNull();
    }
}
