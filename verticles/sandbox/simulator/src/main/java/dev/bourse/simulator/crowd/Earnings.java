package dev.bourse.simulator.crowd;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.Headline;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The quarterly results of a company. They are published between two trading dates. The date is public, the result is
 * not.
 */
final class Earnings extends ActorQueue.Actor {
    /** How many aggressive orders an earnings report provokes. */
    static final double PROVOKED_ORDERS = 40;

    private static final int QUARTER_DAYS = 91;
    private static final double USUAL_GAP = 0.005;

    private final StockCrowd crowd;
    private final Economy economy;
    private final SeededRandom random;

    Earnings(StockCrowd crowd, Economy economy) {
        this.crowd = crowd;
        this.economy = economy;
        random = economy.random("earnings " + crowd.stock.symbol());
    }

    static String headline(String company, double change) {
        return company + " reports quarterly earnings " + (change > 0 ? "above" : change < 0 ? "below" : "in line with")
                + " estimates";
    }

    /**
     * The change of a standard stock between two other days, given 64 random bits. Most are below a percent, and a few
     * are several times as large.
     */
    static double gap(long bits) {
        double rarity = Math.max(0.002, ((bits * 0x9E3779B97F4A7C15L) >>> 11) * 0x1p-53);
        return USUAL_GAP * SeededRandom.normal(bits) / StrictMath.cbrt(rarity);
    }

    long after(long now) {
        TradingCalendar calendar = economy.calendar();
        LocalDate tomorrow =
                calendar.dateOf(Instant.EPOCH.plus(now, ChronoUnit.MICROS)).plusDays(1);
        long wait = Math.floorMod(17L * crowd.stock.symbol().hashCode() - tomorrow.toEpochDay(), QUARTER_DAYS);
        return DayShape.micros(calendar.bounds(tomorrow.plusDays(wait)).start());
    }

    @Override
    long act(long now, FlowCommands commands) {
        economy.advanceTo(now);
        double share = random.sign(0) * Math.min(0.5, random.between(0.01, 0.06) * crowd.stock.beta());
        crowd.shock(now, commands, share, PROVOKED_ORDERS);
        commands.publish(new Headline(now, List.of(crowd.stock.symbol()), headline(crowd.stock.name(), share)));
        return after(now);
    }
}
