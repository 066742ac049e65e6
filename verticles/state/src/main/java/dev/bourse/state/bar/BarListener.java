package dev.bourse.state.bar;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Instrument;

/** Receives bars. Those of one instrument and size arrive from oldest to newest. */
@FunctionalInterface
public interface BarListener {
    /** Receives one bar, with the values of its indicators. */
    void bar(Instrument instrument, BarSize size, Bar bar);
}
