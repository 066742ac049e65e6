package dev.bourse.gateway.model;

import dev.bourse.exchange.risk.BreakerRules;
import dev.bourse.exchange.state.IndexState;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** The circuit breaker of the exchange with its index. Not thread-safe. */
public final class BreakerStatus {
    private final TreeMap<Integer, Integer> weights = new TreeMap<>();

    BreakerRules rules = BreakerRules.DEFAULT;
    IndexState index = IndexState.UNCHANGED;

    BreakerStatus() {}

    public BreakerRules rules() {
        return rules;
    }

    public IndexState index() {
        return index;
    }

    /** The weights of the members of the index, by the numbers of their instruments. */
    public Map<Integer, Integer> weights() {
        return Collections.unmodifiableMap(weights);
    }

    void setWeight(int instrument, int weight) {
        if (weight == 0) {
            weights.remove(instrument);
        } else {
            weights.put(instrument, weight);
        }
    }

    void transfer(Snapshot snapshot) {
        rules = snapshot.value("circuit breaker", rules);
        index = snapshot.value("index", index);
        snapshot.values("weights", weights, int.class, int.class);
    }
}
