package dev.bourse.state;

import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.time.Jitter;
import dev.bourse.state.derived.DerivedTopics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an instrument in the registry for each derived topic. Used on the context of the group. */
final class TopicInstruments {
    private static final Logger LOG = LoggerFactory.getLogger(TopicInstruments.class);

    private final Backoff pauses = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10), Jitter.random());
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
        long millis = pauses.nextMillis();
        node.instruments()
                .addAll(missing)
                .onSuccess(added -> pauses.reset())
                .onFailure(failure -> LOG.error(
                        "state: cannot add the derived topics to the instruments, retrying in {} ms", millis, failure))
                .onComplete(ended -> node.vertx().setTimer(millis, over -> {
                    adding = false;
                    addMissing();
                }));
    }
}
