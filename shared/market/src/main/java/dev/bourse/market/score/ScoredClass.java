package dev.bourse.market.score;

import java.util.Comparator;

/** One class of one engine version, whose signals are scored together. */
public record ScoredClass(String engine, String version, String name) {
    static final Comparator<ScoredClass> ORDER = Comparator.comparing(ScoredClass::engine)
            .thenComparing(ScoredClass::version)
            .thenComparing(ScoredClass::name);
}
