package dev.bourse.exchange.sequencer;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How long a machine has been running. This time cannot be set, and it keeps counting while the machine sleeps and
 * across restarts of the process. So it shows whether a jump of the clock is real elapsed time.
 *
 * @param boot a text without spaces that changes with each start of the machine
 * @param nanos the time since that start
 */
record Uptime(String boot, long nanos) {
    /** Asks Linux. Empty on other systems. */
    static Optional<Uptime> ofMachine() {
        try {
            String uptime = Files.readString(Path.of("/proc/uptime"));
            BigDecimal seconds = new BigDecimal(uptime.substring(0, uptime.indexOf(' ')));
            return Optional.of(new Uptime(
                    Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip(),
                    seconds.movePointRight(9).longValue()));
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }
}
