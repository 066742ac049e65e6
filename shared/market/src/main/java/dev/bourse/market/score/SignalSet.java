package dev.bourse.market.score;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** The instruments that have a signal, by class. */
final class SignalSet {
    private final Map<ScoredClass, BitSet> instruments = new HashMap<>();

    void add(ScoredClass scored, int instrument) {
        instruments.computeIfAbsent(scored, absent -> new BitSet()).set(instrument);
    }

    void addAll(SignalSet other) {
        other.forEach((scored, added) -> added.stream().forEach(instrument -> add(scored, instrument)));
    }

    /** Removes and returns the signals of the instruments that have a price. */
    SignalSet enterAt(CrossSection prices) {
        SignalSet entered = new SignalSet();
        forEach((scored, waiting) ->
                waiting.stream().filter(prices::has).forEach(instrument -> entered.add(scored, instrument)));
        entered.forEach((scored, removed) ->
                Objects.requireNonNull(instruments.get(scored)).andNot(removed));
        return entered;
    }

    void forEach(BiConsumer<ScoredClass, BitSet> action) {
        instruments.forEach(action);
    }
}
