package dev.bourse.reporting.rest;

import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.api.ApiDocument;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Parameters;
import dev.bourse.reporting.query.Filter;
import dev.bourse.reporting.query.JournalReport;
import dev.bourse.reporting.query.Reconciliation;
import dev.bourse.reporting.query.Reports;
import dev.bourse.reporting.query.Table;
import dev.bourse.reporting.query.TaxReport;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Answers the reports that PostgreSQL stores. Traders see the accounts that the gateway allows them, operators and
 * auditors see all. Runs on one event loop.
 */
public final class StoredReports {
    private static final int PAGE = 100;
    private static final int MAX_ROWS = 10_000;
    private static final long DAY_MICROS = Duration.ofDays(1).toNanos() / 1_000;

    private final Reports reports;
    private final Reconciliation reconciliation;
    private final AccountSource accounts;

    public StoredReports(Reports reports, Reconciliation reconciliation, AccountSource accounts) {
        this.reports = reports;
        this.reconciliation = reconciliation;
        this.accounts = accounts;
    }

    /** Answers a request for an account or a firm that the caller may read, or for all accounts. */
    @FunctionalInterface
    private interface Report {
        Future<Reply> answer(ApiRequest request, OptionalInt account);
    }

    /** Adds the handlers of the stored reports. */
    void addTo(Operations operations, ReportingApi api) {
        operations
                .put("tradeHistory", byAccount(api, this::trades))
                .put("orderHistory", byAccount(api, this::orders))
                .put("customerReport", byAccount(api, this::customers))
                .put("taxReport", byAccount(api, this::tax))
                .put("journalReport", byAccount(api, this::journal))
                .put("settlementReport", byAccount(api, this::settlement))
                .put("bestExecutionReport", byAccount(api, this::bestExecution))
                .put("complianceReport", marketWide(this::compliance))
                .put("reconciliationReport", marketWide(this::reconcile));
    }

    /** A problem is passed on as the answer. All other failures come from the database. */
    private static Future<Reply> unavailable(Throwable failure) {
        return Future.failedFuture(
                failure instanceof Problem
                        ? failure
                        : Problem.of(ErrorCode.UNAVAILABLE, "The reports are not available: " + failure.getMessage())
                                .retryAfter(1));
    }

    private static Operations.Handler marketWide(Report report) {
        return request -> report.answer(request, OptionalInt.empty()).recover(StoredReports::unavailable);
    }

    private Operations.Handler byAccount(ReportingApi api, Report report) {
        return request -> {
            OptionalInt wanted = request.text(Parameters.ACCOUNT).stream()
                    .mapToInt(Integer::parseInt)
                    .findFirst();
            Future<OptionalInt> allowed = api.role(request.authorization()) == Role.TRADER
                    ? accounts.account(String.valueOf(request.authorization()), wanted)
                            .map(found -> OptionalInt.of(found.getInteger("account")))
                    : Future.succeededFuture(wanted);
            return allowed.compose(account -> report.answer(request, account)).recover(StoredReports::unavailable);
        };
    }

    private Future<Reply> trades(ApiRequest request, OptionalInt account) {
        return filter(request, account, 0, PAGE)
                .compose(filter -> reports.trades(filter)
                        .compose(table ->
                                reply(request, table, new Api.TradeHistory().next(next(table, filter, "sequence")))));
    }

    private Future<Reply> orders(ApiRequest request, OptionalInt account) {
        return filter(request, account, 0, PAGE)
                .compose(filter -> reports.orders(filter)
                        .compose(table ->
                                reply(request, table, new Api.OrderHistory().next(next(table, filter, "orderId")))));
    }

    private Future<Reply> bestExecution(ApiRequest request, OptionalInt account) {
        return filter(request, account, 0, PAGE)
                .compose(filter -> reports.bestExecution(filter)
                        .compose(table -> reply(
                                request, table, new Api.BestExecutionReport().next(next(table, filter, "orderId")))));
    }

    private Future<Reply> customers(ApiRequest request, OptionalInt account) {
        return filter(request, account, 0, MAX_ROWS)
                .compose(reports::customers)
                .compose(table -> reply(request, table, new Api.CustomerReport()));
    }

    private Future<Reply> tax(ApiRequest request, OptionalInt account) {
        int number = required(account, "taxReport");
        return reports.requireAccount(number)
                .compose(single -> filter(request, account, 0, MAX_ROWS))
                .compose(filter -> new TaxReport(reports).of(number, filter))
                .compose(table -> owner(request, number).compose(owner -> reply(request, table, owner)));
    }

    private Future<Reply> journal(ApiRequest request, OptionalInt account) {
        int number = required(account, "journalReport");
        return reports.requireAccount(number)
                .compose(single -> filter(request, account, 0, PAGE))
                .compose(filter -> new JournalReport(reports).of(number, filter))
                .compose(journal ->
                        reply(request, journal.roundTrips(), new Api.JournalReport().results(journal.results())));
    }

    private static int required(OptionalInt account, String operation) {
        return account.orElseThrow(
                () -> Problem.of(ErrorCode.MISSING_PARAMETER, operation + " requires the account parameter")
                        .field("account"));
    }

    /** Only the gateway knows names. A report is also of use without one, for example after a restore. */
    private Future<Api.TaxReport> owner(ApiRequest request, int account) {
        return accounts.account(String.valueOf(request.authorization()), OptionalInt.of(account))
                .map(found -> new Api.TaxReport()
                        .legalName(new Api.Account(found).legalName().orElse(null)))
                .otherwise(new Api.TaxReport());
    }

    private Future<Reply> compliance(ApiRequest request, OptionalInt account) {
        return reports.position()
                .compose(position -> filter(request, account, Math.max(0, position.time() - DAY_MICROS), PAGE))
                .compose(filter ->
                        reports.compliance(request.text(Parameters.CHECK).orElse("all"), filter))
                .compose(table -> reply(request, table, new Api.ComplianceReport()));
    }

    private Future<Reply> settlement(ApiRequest request, OptionalInt account) {
        LocalDate date;
        try {
            date = LocalDate.parse(request.required(Parameters.DATE));
        } catch (DateTimeException noDate) {
            throw Problem.of(ErrorCode.INVALID_PARAMETER, "The date does not exist")
                    .field("date")
                    .allowed("a date such as 2026-03-02");
        }
        return reports.settlement(date, account).compose(table -> reply(request, table, new Api.SettlementReport()));
    }

    private Future<Reply> reconcile(ApiRequest request, OptionalInt account) {
        boolean all = request.text(Parameters.ALL).orElse("false").equals("true");
        return reconciliation
                .compare(all, MAX_ROWS)
                .compose(result -> reply(
                        request,
                        result.table(),
                        new Api.ReconciliationReport()
                                .compared(result.compared())
                                .missing(result.missing())
                                .after(result.output())));
    }

    /**
     * Reads the filters of a request.
     *
     * @param start the start if the request has none
     * @param limit the maximum number of rows if the request has none
     */
    private Future<Filter> filter(ApiRequest request, OptionalInt account, long start, int limit) {
        Optional<Filter.Key> before = request.text(Parameters.AFTER).map(Filter.Key::parse);
        Future<OptionalInt> instrument = request.text(Parameters.SYMBOL)
                .map(symbol -> reports.instrument(symbol).map(OptionalInt::of))
                .orElse(Future.succeededFuture(OptionalInt.empty()));
        return instrument.map(known -> new Filter(
                account,
                known,
                request.whole(Parameters.START_TIME, start),
                Math.min(request.whole(Parameters.END_TIME, Filter.NO_END), Filter.NO_END),
                before,
                request.number(Parameters.LIMIT, limit)));
    }

    /** The key of the next page, or null unless this one is full. */
    private static @Nullable String next(Table table, Filter filter, String number) {
        return Pages.next(table.rows(), filter.limit(), last -> last.getLong("time") + "." + last.getValue(number));
    }

    /** @param report its own fields. Those that all reports have are added here */
    private Future<Reply> reply(ApiRequest request, Table table, ApiDocument report) {
        if (request.text(Parameters.FORMAT).orElse("json").equals("csv")) {
            return Future.succeededFuture(Reply.csv(table.csv()));
        }
        return reports.position()
                .map(position -> Reply.ok(new JsonObject()
                        .put("rows", new JsonArray(table.rows()))
                        .mergeIn(report.json())
                        .put("sequence", position.output())
                        .put("time", position.time())));
    }
}
