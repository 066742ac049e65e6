package dev.bourse.admin.alerts;

import dev.bourse.admin.alerts.AlertRound.Waiting;
import dev.bourse.admin.call.AdminContext;
import dev.bourse.admin.call.ExchangeView.Listing;
import dev.bourse.market.bar.Split;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.cluster.ConditionChecks;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the analysis about all waiting alerts, round after round. The analysis searches its past trades and signals, so
 * a slow round or a restart delays an alert, but does not lose it. Runs on the gateway's context.
 */
final class AlertWatch {
    private static final Logger LOG = LoggerFactory.getLogger(AlertWatch.class);
    /** The pause between the batches of a round, so that more alerts make a round longer instead of using more CPU. */
    private static final long PAUSE_MILLIS = 25;
    /** By how much the numbers of firings jump on a new timeline. */
    private static final long NUMBER_STEP = 1_000_000_000;

    private final AdminContext admin;
    private final AlertBooks books;
    private final AnalysisChecks analysis;
    private final Supplier<String> ids;
    private final LongSupplier restoreTime;
    private final Counter fired;
    private final Counter unchecked;
    /** Anybody can register thousands of users. Their alerts must not delay those of the verified ones. */
    private final Lane ofVerified;

    private final Lane ofUnverified;
    /** The number of consecutive failures. A single failure is normal when a process ends. */
    private long failures;

    private static final class Lane {
        private AlertRound round;
        private int count;

        Lane(AlertRound round) {
            this.round = round;
        }
    }

    AlertWatch(
            AdminContext admin,
            AlertBooks books,
            AnalysisChecks analysis,
            Supplier<String> ids,
            LongSupplier restoreTime) {
        this.restoreTime = restoreTime;
        this.admin = admin;
        this.books = books;
        this.analysis = analysis;
        this.ids = ids;
        ofVerified = new Lane(new AlertRound(books::waiting));
        ofUnverified = new Lane(new AlertRound(books::waiting));
        fired = admin.telemetry().counter("alerts.fired", "alerts that this gateway has fired");
        unchecked = admin.telemetry()
                .counter("alerts.unchecked", "Alert checks retried because the signal pipeline did not respond");
        admin.telemetry()
                .gauge(
                        "alerts.waiting",
                        "Pending alerts across all users",
                        () -> ofVerified.count + ofUnverified.count);
    }

    /** Checks the alerts of the verified users, or those of the others. A round of each kind can be under way. */
    Future<?> round(boolean verified) {
        Lane lane = verified ? ofVerified : ofUnverified;
        AlertRound round = lane.round.next(books.watched(verified));
        lane.round = round;
        Promise<Void> ended = Promise.promise();
        checkRest(round, ended);
        return ended.future().onSuccess(all -> lane.count = round.count());
    }

    /** A chain of futures would be as deep as the round has batches, and overflow the stack when it ends. */
    private void checkRest(AlertRound round, Promise<Void> ended) {
        if (!round.hasMore()) {
            ended.complete();
            return;
        }
        Future.succeededFuture(round.batch(ConditionChecks.MAX_CONDITIONS))
                .compose(batch -> check(round, batch))
                .onComplete(checked -> admin.vertx().setTimer(PAUSE_MILLIS, paused -> checkRest(round, ended)));
    }

    private Future<?> check(AlertRound round, List<Waiting> batch) {
        return analysis.check(batch.stream()
                        .map(waiting -> AlertJson.condition(waiting, admin.users()))
                        .toList())
                .andThen(answer -> {
                    if (answer.failed()) {
                        unchecked.add(batch.size());
                    }
                    failures = answer.failed() ? failures + 1 : 0;
                    if (failures == 2) {
                        LOG.warn(
                                "alerts are delayed, because the signal pipeline is not responding: {}",
                                answer.cause().getMessage());
                    }
                })
                .compose(results -> {
                    Function<String, List<Split>> splits = admin.exchange().splits();
                    return Future.join(IntStream.range(0, batch.size())
                            .mapToObj(index -> take(round, batch.get(index), results.get(index), splits))
                            .toList());
                });
    }

    private Future<?> take(
            AlertRound round, Waiting waiting, Api.ConditionResult result, Function<String, List<Split>> splits) {
        Alert alert = waiting.alert();
        if (alert.condition() instanceof Alert.OnScan) {
            return takeScan(waiting, result);
        }
        Optional<Listing> listed = admin.exchange().listing(alert.symbol());
        String symbol = result.symbol().orElse(listed.map(Listing::symbol).orElse(alert.symbol()));
        if (!symbol.equals(alert.symbol())) {
            return replace(waiting, alert.named(symbol));
        }
        String status = result.status();
        if (status.equals("unavailable")) {
            unchecked.increment();
            return Future.succeededFuture();
        }
        if (status.equals("split")) {
            return admin.exchange().caughtUp().compose(current -> replace(waiting, afterSplits(alert, result)));
        }
        long searchTime = result.searchTime().orElse(0L);
        List<Split> untold = lacking(alert, splits, searchTime / 1_000 - 1);
        if (!untold.isEmpty()) {
            // The analysis has prices from after a split but no record of the split, because it has restarted, as after
            // a restore.
            return replace(
                    waiting, after(alert, untold).startingAt(untold.getLast().time() + 1_000));
        }
        if (status.equals("met")) {
            return fire(waiting, AlertJson.cause(result.json()), alert);
        }
        if (status.equals("waiting")) {
            round.searched(waiting, searchTime);
        }
        String missing = missing(result, listed);
        return missing.equals(alert.missing()) ? Future.succeededFuture() : replace(waiting, alert.without(missing));
    }

    /**
     * The field whose value no longer exists, or empty. The exchange decides about the symbol, because the analysis
     * knows a listed instrument only from its first trade on, and keeps a delisted one.
     */
    private static String missing(Api.ConditionResult result, Optional<Listing> listed) {
        String field = result.missing().orElse("");
        if (listed.filter(Listing::isDelisted).isPresent()) {
            return "symbol";
        }
        return listed.isPresent() && field.equals("symbol") ? "" : field;
    }

    private Future<?> takeScan(Waiting waiting, Api.ConditionResult result) {
        Alert alert = waiting.alert();
        if (result.status().equals("unavailable")) {
            unchecked.increment();
            return Future.succeededFuture();
        }
        String missing = result.missing().orElse("");
        if (!missing.isEmpty() || !alert.missing().isEmpty()) {
            return missing.equals(alert.missing())
                    ? Future.succeededFuture()
                    : replace(waiting, alert.without(missing));
        }
        long now = admin.marketClock().millis() * 1_000;
        UnaryOperator<String> present =
                symbol -> admin.exchange().listing(symbol).map(Listing::symbol).orElse(symbol);
        return alert.scanned(result.symbols(), now, present)
                .<Future<?>>map(step -> step.entered().isEmpty()
                        ? replace(waiting, step.next())
                        : fire(waiting, new Firing.Cause(now, "", "", step.entered()), step.next()))
                .orElseGet(Future::succeededFuture);
    }

    /** @param next takes the place of an alert that firing leaves as it is */
    private Future<?> fire(Waiting waiting, Firing.Cause cause, Alert next) {
        String id = ids.get();
        long skipped = admin.exchange().restoreOffset(NUMBER_STEP) + restoreTime.getAsLong();
        String user = waiting.user();
        return books.change(
                        user,
                        book -> book.fire(waiting.alert(), cause, id, skipped, books.limits(user))
                                .replace(waiting.alert(), next))
                .onSuccess(change -> fired.add(change.after().equals(change.before()) ? 0 : 1));
    }

    private Future<?> replace(Waiting waiting, Alert next) {
        return books.change(waiting.user(), book -> book.replace(waiting.alert(), next));
    }

    /** Adjusts an alert for splits. The analysis remembers only the last split, so the exchange's list comes first. */
    private Alert afterSplits(Alert alert, Api.ConditionResult result) {
        Split last = new Split(
                result.splitTime().orElseThrow(),
                result.newShares().orElseThrow(),
                result.oldShares().orElseThrow());
        List<Split> splits = lacking(alert, admin.exchange().splits(), last.time() / 1_000).stream()
                .map(split -> new Split(last.time(), split.newShares(), split.oldShares()))
                .toList();
        return after(alert, splits.isEmpty() ? List.of(last) : splits);
    }

    /** The splits up to a time for which an alert's price has not been adjusted yet, oldest first. */
    private static List<Split> lacking(Alert alert, Function<String, List<Split>> splits, long untilMillis) {
        if (!(alert.condition() instanceof Alert.OnPrice)) {
            return List.of();
        }
        // An analysis that has lost its state forgets earlier splits, but those happened before the alert's start.
        long includedMillis = Math.max(alert.splitTime(), alert.startTime() - 1_000) / 1_000;
        return splits.apply(alert.symbol()).stream()
                .filter(split -> split.time() / 1_000 > includedMillis && split.time() / 1_000 <= untilMillis)
                .sorted(Comparator.comparingLong(Split::time))
                .toList();
    }

    private static Alert after(Alert alert, List<Split> splits) {
        Alert converted = alert;
        for (Split split : splits) {
            converted = converted.after(split);
        }
        return converted;
    }
}
