package dev.bourse.cli.backup;

import java.util.Locale;

/** The parts of a backup. Each is a folder of it. */
enum Store {
    /** The journal with its snapshots, as an archive. */
    EXCHANGE,
    /** The schemas of PostgreSQL. */
    DATABASE,
    /** The configuration and the engines. */
    REDIS,
    /** Past ticks, candles, signals and books. */
    HISTORY,
    /** The replay logs and checkpoints of external feeds, which cannot be derived from the journal. */
    ANALYSIS,
    /** The snapshots from which gateway, market data, reporting and history start. */
    CHECKPOINTS,
    /** The secrets of the exchange and of the gateways. */
    SECRETS,
    /** The market file, and the other files that settings name. */
    FILES;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
