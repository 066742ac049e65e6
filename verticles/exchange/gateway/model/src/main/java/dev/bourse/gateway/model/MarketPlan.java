package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.CalendarSetDecoder;
import dev.bourse.exchange.protocol.DayOverriddenDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MarketTransitionDecoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.TransitionScheduledDecoder;
import dev.bourse.exchange.state.ExchangeMarket;
import dev.bourse.exchange.state.ScheduledTransition;
import dev.bourse.market.snapshot.Snapshot;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.TreeMap;

/** The trading hours of the exchange's first market: the current phase and the planned transitions. Not thread-safe. */
public final class MarketPlan {
    static final int MARKET = 0;

    private final TreeMap<Long, Planned> planned = new TreeMap<>();
    private String calendar = "";
    private Phase phase = Phase.CLOSED;
    private int date;

    /**
     * A planned transition.
     *
     * @param timeMicros time of the transition
     * @param phase phase after the transition
     * @param date the trading date. At the end of a day, the date that ends
     * @param endsDay whether the trading day ends
     */
    public record Planned(long timeMicros, Phase phase, LocalDate date, boolean endsDay) {}

    /** The name of the calendar, empty if none is set. */
    public String calendar() {
        return calendar;
    }

    /** The current phase. */
    public Phase phase() {
        return phase;
    }

    /** The trading date of the current phase. */
    public LocalDate date() {
        return LocalDate.ofEpochDay(date);
    }

    /** The planned transitions, earliest first. */
    public Collection<Planned> planned() {
        return Collections.unmodifiableCollection(planned.values());
    }

    void set(CalendarSetDecoder event) {
        if (event.marketId() == MARKET) {
            calendar = event.name();
            planned.clear();
        }
    }

    void plan(TransitionScheduledDecoder event) {
        if (event.marketId() == MARKET) {
            plan(event.time(), event.phase(), event.date(), event.endsDay() == Flag.YES);
        }
    }

    /** Deletes the transitions of the changed date. The next outputs have the new ones. */
    void change(DayOverriddenDecoder event) {
        if (event.marketId() == MARKET) {
            LocalDate changed = LocalDate.ofEpochDay(event.date());
            planned.values().removeIf(each -> each.date().equals(changed));
            phase = switch (event.action()) {
                case OPEN -> Phase.CONTINUOUS;
                case CLOSE -> Phase.CLOSED;
                case EXTEND, HOLIDAY, NULL_VAL -> phase;
            };
        }
    }

    void apply(MarketTransitionDecoder event) {
        if (event.marketId() == MARKET) {
            planned.headMap(event.time(), true).clear();
            phase = event.phase();
            date = event.date();
        }
    }

    void seed(ExchangeMarket market) {
        if (market.id() == MARKET) {
            calendar = market.calendar();
            phase = market.phase();
            date = market.date();
        }
    }

    void seed(ScheduledTransition transition) {
        if (transition.market() == MARKET) {
            plan(transition.time(), transition.phase(), transition.date(), transition.endsDay());
        }
    }

    void transfer(Snapshot snapshot) {
        calendar = snapshot.text("calendar", calendar);
        phase = snapshot.value("phase", phase);
        date = snapshot.integer("date", date);
        snapshot.storeAsNumber(LocalDate.class, LocalDate::toEpochDay, LocalDate::ofEpochDay);
        snapshot.values(
                "planned transitions", planned.values(), Planned.class, each -> planned.put(each.timeMicros(), each));
    }

    private void plan(long time, Phase next, int ofDate, boolean endsDay) {
        planned.put(time, new Planned(time, next, LocalDate.ofEpochDay(ofDate), endsDay));
    }
}
