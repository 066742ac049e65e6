package dev.bourse.state;

import dev.bourse.shared.cluster.Node;
import dev.bourse.shared.instrument.InstrumentDraft;
import dev.bourse.shared.instrument.Universe;
import dev.bourse.state.derived.DerivedTopics;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an instrument in the registry for each derived topic. Used on the context of the group. */
final class TopicInstruments {
    private static final Logger LOG = LoggerFactory.getLogger(TopicInstruments.class);
    private static final long RETRY_MILLIS = 1_000;

    private final Node node;
    private volatile DerivedTopics topics;
    private boolean adding;

    TopicInstruments(Node node, DerivedTopics topics) {
        this.node = node;
        this.topics = topics;
    }

    /** The current definitions. Safe for all threads. */
    DerivedTopics topics() {
        return topics;
    }

    /** Uses other definitions, and removes the instruments of the topics that they no longer have. */
    void change(DerivedTopics changed) {
        List<String> gone = new ArrayList<>(topics.symbols());
        gone.removeAll(changed.symbols());
        topics = changed;
        node.instruments()
                .removeAll(gone)
                .onFailure(failure -> LOG.error("state: cannot remove the instruments {}", gone, failure));
        addMissing();
    }

    /** Waits for the first other instrument, so that the ids of the others do not depend on the start order. */
    void addMissing() {
        Universe universe = node.instruments().universe();
        List<InstrumentDraft> missing = topics.symbols().stream()
                .filter(symbol -> universe.bySymbol(symbol).isEmpty())
                .map(DerivedTopics::instrument)
                .toList();
        if (adding || missing.isEmpty() || universe.size() == 0) {
            return;
        }
        adding = true;
        node.instruments()
                .addAll(missing)
                .onFailure(failure -> LOG.error(
                        "state: cannot add the derived topics to the instruments, retrying in {} ms",
                        RETRY_MILLIS,
                        failure))
                .onComplete(ended -> node.vertx().setTimer(RETRY_MILLIS, over -> {
                    adding = false;
                    addMissing();
                }));
    }
}
