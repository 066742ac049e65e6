package dev.bourse.simulator.crowd;

import dev.bourse.simulator.FlowInstrument;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A stock of a scenario, and how the crowd trades it.
 *
 * @param instrument its reference price is the opening price
 * @param name of the company
 * @param sector stocks of one sector move together
 * @param activity aggressive orders in a second, on average over the day
 * @param volatility the deviation of the value's change in a minute, in basis points
 * @param orderSize the most common size of an order in lots. The depth of the book grows with it
 * @param levels how many prices the market makers quote on each side. With more, they also change their orders more
 *     often
 * @param onDemand whether it is nearly idle until {@link Crowd#activate} is called, so that thousands cost little
 * @param cross the stocks whose prices it follows, in place of market, sector and news
 */
public record CrowdStock(
        FlowInstrument instrument,
        String name,
        String sector,
        double activity,
        double volatility,
        long orderSize,
        int levels,
        boolean onDemand,
        Optional<Cross> cross) {
    /** The activity of the busiest standard stock. */
    public static final double ACTIVITY = 1;

    /** The volatility of the standard stocks. */
    public static final double VOLATILITY = 7;

    /** The order size of the standard stocks. */
    public static final long ORDER_SIZE = 100;

    /** The levels of the busiest standard stock. */
    public static final int LEVELS = 40;

    /**
     * The legs of a cross rate, by their symbols: ETHBTC moves like ETHUSDT divided by BTCUSDT. A leg is no cross
     * itself. A side that is money has none.
     */
    public record Cross(Optional<String> base, Optional<String> quote) {}

    /** A stock that always trades, and has a price of its own. */
    public CrowdStock(
            FlowInstrument instrument,
            String name,
            String sector,
            double activity,
            double volatility,
            long orderSize,
            int levels) {
        this(instrument, name, sector, activity, volatility, orderSize, levels, false, Optional.empty());
    }

    /** The symbols of the stocks that it follows. */
    List<String> legs() {
        return cross.stream()
                .flatMap(legs -> Stream.concat(legs.base().stream(), legs.quote().stream()))
                .toList();
    }

    /** The symbol of the instrument. */
    public String symbol() {
        return instrument.symbol();
    }

    /** How strongly the stock moves, compared with a standard one. */
    double beta() {
        return volatility / VOLATILITY;
    }
}
