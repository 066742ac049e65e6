package dev.bourse.platform.time;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Sets the defaults of Awaitility. JUnit loads it in each module whose tests depend on the platform's test jar. */
public final class Polling implements LauncherSessionListener {
    /** The poll interval for a condition that would take processor time from the processes that it waits for. */
    public static final Duration SLOW = Duration.ofMillis(300);

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(3));
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval(Duration.ofMillis(25));
        // A condition may call test clients that assert on the way. If such a failure lasts, the timeout reports it.
        Awaitility.ignoreExceptionsByDefaultMatching(failure -> failure instanceof AssertionError);
        // Tests kill members on purpose, and the watchdog needs the handler of uncaught exceptions for itself.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
