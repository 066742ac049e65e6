package dev.bourse.sandbox.market;

import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderListener;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderTermsChangedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.gateway.inprocess.OutputStore;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.simulator.OutputObserver;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes a step take turns with the strategies that follow the market's clock, as a backtest does. The clock stops at
 * each moment that concerns a follower, and moves only while all of them wait. Times are microseconds since 1970. Used
 * by the market's thread.
 */
public final class Lockstep extends OutputObserver implements OrderListener {
    private static final int MAX_FOLLOWERS_PER_ACCOUNT = 16;
    private static final long NEVER = Long.MAX_VALUE;
    private static final long IMMEDIATELY = 0;

    private final DrivenMarket market;
    private final List<Follower> followers = new ArrayList<>();

    /**
     * What a follower needs a turn for, besides its timers.
     *
     * @param symbols empty for all
     */
    public record Interest(int account, Set<String> symbols, Optional<Period> bars, boolean trades) {
        public boolean includes(String symbol) {
            return symbols.isEmpty() || symbols.contains(symbol);
        }
    }

    /** @param stepping whether a step waits at this time for the follower's next request */
    public record Turn(long time, boolean stepping) {}

    /** One strategy. */
    public static final class Follower {
        private final Interest interest;
        private long barEnd = NEVER;
        private @Nullable Promise<Turn> request;
        private long due = IMMEDIATELY;
        private long lastTurn;

        public Follower(Interest interest) {
            this.interest = interest;
        }

        public Interest interest() {
            return interest;
        }

        private long nextTurn() {
            return Math.min(due, barEnd);
        }

        private void expectBar(long end) {
            // A trade at the very end of a bar opens the next bar, while the turn for the first is still due.
            due = barEnd < end ? IMMEDIATELY : due;
            barEnd = end;
        }

        private void give(Turn turn) {
            Promise<Turn> waiting = request;
            if (waiting != null) {
                request = null;
                // The first turn of a step comes before any time has passed.
                due = turn.stepping() ? NEVER : IMMEDIATELY;
                lastTurn = turn.time();
                barEnd = barEnd <= lastTurn ? NEVER : barEnd;
                waiting.complete(turn);
            }
        }
    }

    Lockstep(DrivenMarket market, OutputStore log) {
        this.market = market;
        OutputDecoder decoder = new OutputDecoder(this);
        log.observe(log.last() + 1, (number, buffer, offset, length) -> {
            if (!followers.isEmpty()) {
                beginAfter(number - 1);
                decoder.decode(buffer, offset);
            }
        });
    }

    /** Completes the promise at the follower's next turn, which is no later than {@code wake}. */
    void request(Follower follower, long wake, Promise<Turn> turn) {
        if (!followers.contains(follower)) {
            int account = follower.interest.account();
            if (followers.stream()
                            .filter(other -> other.interest.account() == account)
                            .count()
                    >= MAX_FOLLOWERS_PER_ACCOUNT) {
                throw Problem.of(
                        ErrorCode.TOO_MANY_REQUESTS,
                        "At most " + MAX_FOLLOWERS_PER_ACCOUNT + " strategies per account can follow the clock");
            }
            followers.add(follower);
            expectBar(follower);
        }
        follower.due = Math.min(follower.due, wake);
        follower.request = turn;
    }

    void remove(Follower follower) {
        follower.give(new Turn(market.now(), false));
        followers.remove(follower);
    }

    /** Responds to all requests, because no step is in progress. */
    void release() {
        followers.forEach(follower -> follower.give(new Turn(market.now(), false)));
    }

    /** Gives the turns that are due in a step, and returns the accounts for which the step must wait. */
    List<Integer> giveTurns(long stepEnd) {
        long now = market.now();
        for (Follower follower : followers) {
            if (follower.nextTurn() <= now || (now >= stepEnd && follower.lastTurn < now)) {
                follower.give(new Turn(now, true));
            }
        }
        return followers.stream()
                .filter(follower -> follower.request == null)
                .map(follower -> follower.interest.account())
                .toList();
    }

    /** The time at which the clock must stop. Each output can bring it forward. */
    long nextTurn() {
        long next = NEVER;
        for (Follower follower : followers) {
            next = Math.min(next, follower.nextTurn());
        }
        return next;
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        wake(event.accountId());
        String symbol = market.view().instrumentSymbol(event.instrumentId());
        for (Follower follower : followers) {
            if (follower.interest.includes(symbol)) {
                follower.due = follower.interest.trades() ? IMMEDIATELY : follower.due;
                expectBar(follower);
            }
        }
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        wake(event.accountId());
    }

    @Override
    public void onOrderTriggered(OrderTriggeredDecoder event) {
        wake(event.accountId());
    }

    @Override
    public void onTicksSet(TicksSetDecoder event) {
        // Not an event that a strategy receives.
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        wake(event.accountId());
    }

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        wake(event.accountId());
    }

    @Override
    public void onOrderOptionsSet(OrderOptionsSetDecoder event) {
        // Not an event that a strategy receives.
    }

    @Override
    public void onOrderTermsChanged(OrderTermsChangedDecoder event) {
        // Not an event that a strategy receives.
    }

    @Override
    public void onOrderAdjusted(OrderAdjustedDecoder event) {
        wake(event.accountId());
    }

    private void wake(int account) {
        for (Follower follower : followers) {
            follower.due = follower.interest.account() == account ? IMMEDIATELY : follower.due;
        }
    }

    private void expectBar(Follower follower) {
        TradingCalendar calendar = market.blueprint().calendar();
        follower.interest
                .bars()
                .ifPresent(
                        period -> follower.expectBar(period.endOf(calendar, period.startOf(calendar, market.now()))));
    }
}
