package dev.bourse.market.calendar;

import java.util.ArrayList;
import java.util.List;

/**
 * The phases of a regular trading day. Times are minutes from midnight of the date, and negative on the evening before.
 *
 * @param dayEnd end of the day and start of the next one, 1 to 1440
 * @param preOpen start of the pre-open phase. Without one, the start of the opening
 * @param openingAuction length of the auction before the first session
 * @param closingAuction length of the auction at the end of the last session
 * @param sessions times at which orders are matched. Between two sessions, orders are collected
 */
record TradingHours(int dayEnd, int preOpen, int openingAuction, int closingAuction, List<Session> sessions) {
    static final int DAY = 1_440;

    /** A session from one minute to another. */
    record Session(int start, int end) {}

    /** A phase and its first minute. */
    record Start(int minute, DayPhase phase) {}

    TradingHours {
        sessions = List.copyOf(sessions);
    }

    /** The first fault in these hours, or an empty text. */
    String fault() {
        if (sessions.isEmpty()) {
            return "there is no session";
        }
        int before = dayEnd - DAY;
        if (preOpen < before || preOpen > opening()) {
            return "pre-open is not between the end of the previous day and the opening auction";
        }
        for (Session session : sessions) {
            if (session.start() < before || session.end() <= session.start() || session.end() > dayEnd) {
                return "sessions are not in order and within one day";
            }
            before = session.end() + 1;
        }
        return canClose(dayEnd) ? "" : "the closing auction is as long as the last session";
    }

    /** Whether all phases stay in order if the market closes early at this minute. */
    boolean canClose(int close) {
        int before = Integer.MIN_VALUE;
        for (Start start : phases(close)) {
            if (start.minute() <= before) {
                return false;
            }
            before = start.minute();
        }
        return close > sessions.getFirst().start();
    }

    /** The phases of a day on which no session ends after {@code close}. */
    List<Start> phases(int close) {
        List<Start> phases = new ArrayList<>();
        if (preOpen < opening()) {
            phases.add(new Start(preOpen, DayPhase.PRE_OPEN));
        }
        if (openingAuction > 0) {
            phases.add(new Start(opening(), DayPhase.OPENING_AUCTION));
        }
        int end = sessions.getFirst().end();
        for (Session session : sessions) {
            if (session.start() >= close) {
                break;
            }
            if (session.start() > end) {
                phases.add(new Start(end, DayPhase.PRE_OPEN));
            }
            phases.add(new Start(session.start(), DayPhase.CONTINUOUS));
            end = Math.min(session.end(), close);
        }
        if (closingAuction > 0) {
            phases.add(new Start(end - closingAuction, DayPhase.CLOSING_AUCTION));
        }
        phases.add(new Start(end, DayPhase.CLOSED));
        return phases;
    }

    private int opening() {
        return sessions.getFirst().start() - openingAuction;
    }
}
