package dev.bourse.standalone.services;

import dev.bourse.platform.config.Settings;
import java.time.Duration;

/**
 * Options of a simulated service.
 *
 * @param answer {@code SERVICE.answer}: how the service answers all requests
 * @param delay {@code SERVICE.delay}: time from a request until its answer
 */
record SimulationOptions(Answer answer, Duration delay) {

    /** How a service answers. */
    enum Answer {
        /** It pays each transfer, or confirms each identity. */
        ACCEPT,
        /** It refuses everything. */
        REFUSE,
        /** It is absent. */
        NONE
    }

    /** Reads the options of a service. Invalid values are reported as faults of the settings. */
    static SimulationOptions from(Settings settings, String service) {
        return new SimulationOptions(
                settings.choice(service + ".answer", Answer.ACCEPT),
                settings.duration(service + ".delay", Duration.ofSeconds(1), Duration.ZERO, Duration.ofDays(1)));
    }
}
