package dev.bourse.standalone.participants;

import dev.bourse.platform.config.Settings;

/**
 * Options of the simulated participants.
 *
 * @param rate {@code participants.rate}: actions per second of all participants together, 0 for none
 * @param seed {@code participants.seed}: the same seed gives the same stocks and the same random numbers
 * @param stocks {@code participants.stocks}: number of listed stocks
 */
public record ParticipantsOptions(int rate, long seed, int stocks) {
    private static final int MAX_RATE = 100_000;
    private static final int ADDRESS_RATE = 1_000;

    /** Reads the options. Invalid values are reported as faults of the settings. */
    public static ParticipantsOptions from(Settings settings) {
        return new ParticipantsOptions(
                rate(settings),
                settings.number("participants.seed", 1, Long.MIN_VALUE, Long.MAX_VALUE),
                settings.integer("participants.stocks", 100, 1, 1_000));
    }

    /** Reads the rate, which can change while the participants trade. */
    static int rate(Settings settings) {
        int rate = settings.integer("participants.rate", 100, 0, MAX_RATE);
        int allowed = settings.integer("gateway.address-rate", ADDRESS_RATE, 1, Integer.MAX_VALUE);
        if (rate > allowed / 2) {
            settings.fault(
                    "participants.rate",
                    "is " + rate + ", allowed is at most half of gateway.address-rate, " + allowed
                            + ". The traders need the rest for bursts, so raise gateway.address-rate first");
        }
        return rate;
    }
}
