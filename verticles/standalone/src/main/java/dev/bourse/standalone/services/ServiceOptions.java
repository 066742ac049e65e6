package dev.bourse.standalone.services;

import dev.bourse.platform.config.Settings;
import java.time.Duration;

/**
 * Options of a simulated service.
 *
 * @param answer {@code SERVICE.answer}: how the service answers all requests
 * @param delay {@code SERVICE.delay}: time until an answer
 */
record ServiceOptions(Answer answer, Duration delay) {

    /** How a service answers. */
    enum Answer {
        /** It pays each transfer, or confirms each identity. */
        ACCEPT,
        /** It refuses everything. */
        REFUSE,
        /** It does not answer, as if it were absent. */
        NONE
    }

    /** Reads the options of a service. Invalid values are reported as faults of the settings. */
    static ServiceOptions from(Settings settings, String service) {
        return new ServiceOptions(
                settings.choice(service + ".answer", Answer.ACCEPT),
                settings.duration(service + ".delay", Duration.ofSeconds(1), Duration.ZERO, Duration.ofDays(1)));
    }
}
