package dev.bourse.admin.console.system;

import java.util.List;
import java.util.Locale;

/** The meters that show where messages wait or disappear. */
public enum MeterKind {
    /** Messages that are waiting now. */
    QUEUED,
    /** Messages that were accepted but never arrived. */
    LOST,
    /** Messages that were rejected or left out because of a limit. */
    DROPPED,
    /** Messages that were replaced by a newer value. */
    CONFLATED;

    /** The names of the meters. */
    public List<String> meters() {
        return switch (this) {
            case QUEUED ->
                List.of(
                        "gateway.commands.under.way",
                        "gateway.outputs.waiting",
                        "gateway.database.waiting",
                        "gateway.passwords.waiting",
                        "state.lag",
                        "observers.rows",
                        "cache.waiting",
                        "history.lag");
            case LOST ->
                List.of(
                        "batches.lost",
                        "state.ticks.missing",
                        "data.log.gone",
                        "classification.log.gone",
                        "feed.exchange.missed",
                        "venue.trades.missed",
                        "gateway.outputs.missed",
                        "reader.outputs.missed",
                        "history.batches.lost",
                        "gateway.database.lost");
            case DROPPED ->
                List.of(
                        "gateway.commands.refused",
                        "gateway.commands.unanswered",
                        "data.shed",
                        "state.ticks.unknown",
                        "state.derived.dropped",
                        "classification.states.unknown",
                        "classification.log.dropped",
                        "cache.signals.dropped",
                        "marketdata.trades.untold",
                        "web.stream.missed");
            case CONFLATED ->
                List.of(
                        "data.conflated",
                        "observers.made.up",
                        "marketdata.conflated",
                        "web.conflated",
                        "web.frames.held");
        };
    }

    /** The name in documents. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
