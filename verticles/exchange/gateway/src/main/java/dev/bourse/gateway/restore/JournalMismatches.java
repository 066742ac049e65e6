package dev.bourse.gateway.restore;

import dev.bourse.admin.store.Mismatch;
import dev.bourse.exchange.protocol.Store;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.gateway.port.CheckedStore;
import dev.bourse.gateway.port.CheckedStore.State;
import java.util.Optional;

/** Describes how a store disagrees with the journal. */
final class JournalMismatches {
    private JournalMismatches() {}

    /** Compares the exchange position that a store remembers with the journal, which has reached the given output. */
    static Optional<Mismatch> ofPosition(CheckedStore store, State found, Timelines journal, long output) {
        Timelines stored = found.timelines();
        return switch (journal.locate(stored, found.output())) {
            case Timelines.Foreign other ->
                Optional.of(new Mismatch(
                        store.name() + " belongs to " + stored.describe() + ", but the journal belongs to "
                                + journal.describe() + ", with " + output
                                + " outputs. One of them was deleted or replaced",
                        Mismatch.PUT_BACK,
                        // All stores of the earlier exchange get the same code.
                        Mismatch.codeOf("exchange", stored.exchange(), journal.exchange())));
            case Timelines.Later later -> Optional.of(ofOldJournal(store, found, journal, output));
            case Timelines.OnHistory same
            when found.output() > output -> Optional.of(ofOldJournal(store, found, journal, output));
            case Timelines.OnHistory same -> Optional.empty();
            case Timelines.Abandoned branch -> Optional.empty();
        };
    }

    /** There is no code to accept this, because the old journal would issue the ids of its lost part again. */
    private static Mismatch ofOldJournal(CheckedStore store, State found, Timelines journal, long output) {
        int timeline = found.timelines().current().number();
        return new Mismatch(
                "%s has seen output %d on timeline %d, but the journal ends at output %d on timeline %d, so it is an"
                                .formatted(
                                        store.name(),
                                        found.output(),
                                        timeline,
                                        output,
                                        journal.current().number())
                        + " old copy",
                "Put the latest journal back. To continue from this one, start all nodes with --exchange.timeline="
                        + (Math.max(timeline, journal.current().number()) + 1),
                "");
    }

    /** The journal has recorded a different store of this kind. */
    static Mismatch ofOtherStore(CheckedStore store, State found, long expected) {
        String state = found.timelines().all().isEmpty() ? " is new" : " has ID " + Timelines.name(found.id());
        return new Mismatch(
                store.name() + state + ", but the exchange expects ID " + Timelines.name(expected)
                        + ". It was deleted or replaced",
                cure(store),
                Mismatch.codeOf(store.kind(), found.id(), expected));
    }

    /** The store is an old copy: the journal has recorded more progress than the store has. */
    static Mismatch ofOldStore(CheckedStore store, State found, long expected) {
        return new Mismatch(
                "%s ends at %s %d, but the exchange has seen %d, so it is an old copy"
                        .formatted(store.name(), store.unit(), found.progress(), expected),
                cure(store),
                Mismatch.codeOf(store.kind(), found.id(), "behind", expected));
    }

    private static String cure(CheckedStore store) {
        return Mismatch.PUT_BACK + (store.kind() == Store.CONFIGURATION ? ", or run ./bourse config refill" : "");
    }
}
