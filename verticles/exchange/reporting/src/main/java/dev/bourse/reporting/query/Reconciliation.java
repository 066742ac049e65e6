package dev.bourse.reporting.query;

import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.reporting.model.Rows;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Tuple;
import java.time.Duration;

/**
 * Compares the balances of the exchange with the sum of the ledger and with the balances in the database, all after the
 * same output. It also finds the outputs that the reports lack, since entries of the kind {@code opening} make up for
 * them in the balances.
 */
public final class Reconciliation {
    /** A new exchange returns its current state, so the reports may need a moment to catch up. */
    private static final Retry CATCH_UP = new Retry(Duration.ofMillis(100), Duration.ofMillis(500), 10);

    private static final int MAX_DIFFERENCES = 10_000;

    private final Vertx vertx;
    private final FollowedOutputs.Source exchange;
    private final Reports reports;

    /** @param exchange gives the state of the exchange */
    public Reconciliation(Vertx vertx, FollowedOutputs.Source exchange, Reports reports) {
        this.vertx = vertx;
        this.exchange = exchange;
        this.reports = reports;
    }

    /**
     * The result.
     *
     * @param output the output after which the balances were compared
     * @param compared number of balances that the exchange has
     * @param missing number of outputs that the reports lack
     * @param table balances with differences, or all
     */
    public record Result(long output, int compared, long missing, Table table) {}

    private record ExchangeBalances(long output, Timelines timelines, Rows balances) {}

    /** Compares all balances. The rows are those with a difference, unless {@code all} is true. */
    public Future<Result> compare(boolean all, int limit) {
        return compare(all, limit, Reports.TIME_LIMIT);
    }

    /** Lists the differences with a longer time limit than a report has, because no caller is waiting. */
    public Future<Result> compareInBackground() {
        return compare(false, MAX_DIFFERENCES, Duration.ofMinutes(10));
    }

    private Future<Result> compare(boolean all, int limit, Duration timeLimit) {
        Future<ExchangeBalances> stated = vertx.executeBlocking(this::read, false)
                .recover(failure -> Future.failedFuture(Problem.of(
                        ErrorCode.UNAVAILABLE, "The exchange's state cannot be read: " + failure.getMessage())));
        return stated.compose(known -> CATCH_UP.call(vertx, Problem.class::isInstance, () -> reached(known)))
                .compose(known -> {
                    Tuple values = Tuple.wrap(known.balances.arrays())
                            .addLong(known.output)
                            .addBoolean(all);
                    return reports.inTransaction(
                            timeLimit,
                            connection -> connection
                                    .preparedQuery(Queries.RECONCILIATION.formatted(limit))
                                    .execute(values)
                                    .compose(rows -> connection
                                            .query(Queries.MISSING_OUTPUTS)
                                            .execute()
                                            .map(missing -> new Result(
                                                    known.output,
                                                    known.balances.size(),
                                                    missing.iterator().next().getLong(0),
                                                    Table.of(rows)))));
                });
    }

    private Future<ExchangeBalances> reached(ExchangeBalances known) {
        return reports.position().map(position -> {
            if (!position.timelines().upTo(known.output).equals(known.timelines) && position.output() >= known.output) {
                throw Problem.of(
                                ErrorCode.MODEL_BEHIND,
                                "The reports belong to "
                                        + position.timelines().describe() + ", but the nodes are running "
                                        + known.timelines.describe())
                        .retryAfter(1);
            }
            if (position.output() < known.output) {
                throw Problem.of(
                                ErrorCode.MODEL_BEHIND,
                                "The reports are at output " + position.output() + ", but the exchange is at "
                                        + known.output + ". Retry in a moment")
                        .retryAfter(1);
            }
            return known;
        });
    }

    private ExchangeBalances read() {
        ExchangeState state = exchange.exchangeState();
        Rows balances = new Rows(Integer.class, Integer.class, Long.class);
        state.visit(new ExchangeStateVisitor() {
            @Override
            public void balance(int account, int asset, long available, long held) {
                balances.put(account).put(asset).put(available + held);
            }
        });
        return new ExchangeBalances(state.number(), state.timelines(), balances);
    }
}
