package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.CalendarSetDecoder;
import dev.bourse.exchange.protocol.DayOverriddenDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MarketTransitionDecoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.TransitionScheduledDecoder;
import dev.bourse.exchange.snapshot.StateReader;
import dev.bourse.exchange.snapshot.StateWriter;
import dev.bourse.exchange.state.ExchangeMarket;
import dev.bourse.exchange.state.ScheduledTransition;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.TreeMap;

/** The trading hours of the exchange's first market: the current phase and the planned transitions. Not thread-safe. */
public final class MarketPlan {
    static final int MARKET = 0;
    private static final int MAX_NAME_LENGTH = 32;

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

    void save(StateWriter out) {
        out.putText(calendar);
        out.putLong(phase.value());
        out.putLong(date);
        out.putLong(planned.size());
        planned.values().forEach(each -> {
            out.putLong(each.timeMicros());
            out.putLong(each.phase().value());
            out.putLong(each.date().toEpochDay());
            out.putFlag(each.endsDay());
        });
    }

    void load(StateReader in) {
        calendar = in.getText("name of the calendar", MAX_NAME_LENGTH);
        phase = Phase.get((short) in.getInt("phase of the market", 0, Phase.CLOSED.value()));
        date = in.getInt("trading date", Integer.MIN_VALUE, Integer.MAX_VALUE);
        for (int left = in.getInt("planned transitions", 0, Integer.MAX_VALUE); left > 0; left--) {
            plan(
                    in.getLong(),
                    Phase.get((short) in.getInt("planned phase", 0, Phase.CLOSED.value())),
                    in.getInt("planned date", Integer.MIN_VALUE, Integer.MAX_VALUE),
                    in.getFlag("whether a day ends"));
        }
    }

    private void plan(long time, Phase next, int ofDate, boolean endsDay) {
        planned.put(time, new Planned(time, next, LocalDate.ofEpochDay(ofDate), endsDay));
    }
}
