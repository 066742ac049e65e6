package dev.bourse.simulator.crowd;

import dev.bourse.market.calendar.TradingCalendar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** What all stocks share: the pace of the day, and the random walks of the market and of its sectors. */
final class Economy {
    /** The deviation of the market's change in a minute. */
    static final double MARKET_VOLATILITY = 2e-4;

    /** The deviation of a sector's change in a minute, in addition to that of the market. */
    static final double SECTOR_VOLATILITY = 2.5e-4;

    private static final long STEP = TimeUnit.SECONDS.toMicros(1);
    private static final long NIGHT_STEP = TimeUnit.MINUTES.toMicros(1);
    private static final long LONGEST_SLEEP = TimeUnit.DAYS.toMicros(14);

    /** A random walk: the sum of its returns so far. */
    static final class Factor {
        private final SeededRandom random;
        private final double volatility;
        private double sum;

        private Factor(SeededRandom random, double volatility) {
            this.random = random;
            this.volatility = volatility;
        }
    }

    /** How many of the stocks on demand are still idle, and how many are active. */
    int idleStocks;

    int activatedStocks;

    private final long seed;
    private final long start;
    private final boolean even;
    private final TradingCalendar calendar;
    private final List<Factor> factors = new ArrayList<>();
    private final Map<String, Factor> sectors = new HashMap<>();
    private final Factor market;
    private DayShape day;
    private long nextStep;
    private double pace;
    private double speed;
    /** The logarithm of a factor for the pace. It persists, so that busy days follow busy days. */
    private double mood;

    /** @param timeless see {@link Crowd#timeless} */
    Economy(long seed, long start, TradingCalendar calendar, double speed, boolean timeless) {
        this.seed = seed;
        this.start = timeless ? 0 : start;
        this.even = timeless && calendar.name().equals(TradingCalendar.CONTINUOUS);
        this.calendar = calendar;
        this.speed = speed;
        this.market = new Factor(random("market"), MARKET_VOLATILITY);
        factors.add(market);
        day = DayShape.of(calendar, start);
        pace = paceAt(start);
        nextStep = start + STEP;
    }

    /** The start is part of the name, so that a market does not repeat its prices after a restart. */
    SeededRandom random(String name) {
        return new SeededRandom(seed, start + " " + name);
    }

    Factor sector(String name) {
        return sectors.computeIfAbsent(name, missing -> {
            factors.add(new Factor(random("sector " + name), SECTOR_VOLATILITY));
            return factors.getLast();
        });
    }

    /** Whether all hours and days are alike. */
    boolean isEven() {
        return even;
    }

    TradingCalendar calendar() {
        return calendar;
    }

    /** The sum of the returns that the stocks of a sector have in common. */
    double common(Factor sector) {
        return market.sum + sector.sum;
    }

    /** The pace of the day, which is low at night. */
    double pace() {
        return pace;
    }

    /** The factor for all rates of a stock that trades. An operator can open one at night. */
    double tradingPace() {
        return speed * (pace > 5 * DayShape.NIGHT ? pace : DayShape.MIDDAY);
    }

    double speed() {
        return speed;
    }

    void speed(double factor) {
        speed = factor;
    }

    void advanceTo(long now) {
        if (now - nextStep > LONGEST_SLEEP) {
            nextStep = now;
        }
        while (nextStep <= now) {
            step(nextStep);
        }
    }

    private double paceAt(long time) {
        return even ? 1 : day.pace(time);
    }

    private void step(long time) {
        if (time >= day.end()) {
            day = DayShape.of(calendar, time);
            mood = 0.9 * mood + 0.08 * market.random.normal();
        }
        pace = paceAt(time) * StrictMath.exp(mood);
        long length =
                day.isOpen(time) ? STEP : Math.min(NIGHT_STEP, (time < day.open() ? day.open() : day.end()) - time);
        double rootOfMinutes = Math.sqrt(pace * speed * length / 60e6);
        for (int index = 0; index < factors.size(); index++) {
            Factor factor = factors.get(index);
            factor.sum += factor.volatility * rootOfMinutes * factor.random.normal();
        }
        nextStep = time + length;
    }
}
