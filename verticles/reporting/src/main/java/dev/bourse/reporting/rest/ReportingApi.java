package dev.bourse.reporting.rest;

import dev.bourse.platform.access.AccessToken;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.BearerTokens;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractRouter;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import dev.bourse.reporting.query.Filter;
import dev.bourse.reporting.query.Reconciliation;
import dev.bourse.reporting.query.Reports;
import dev.bourse.reporting.query.Table;
import dev.bourse.reporting.query.TaxReport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /v1/reports} by the OpenAPI contract. Traders see the accounts that the gateway allows them, operators
 * and auditors see all. Runs on one event loop.
 */
public final class ReportingApi {
    /** The group whose calls of the contract are answered here. */
    public static final String GROUP = "reporting";

    private static final int PAGE = 100;
    private static final int MAX_ROWS = 10_000;
    /** Later than all times. The database can still add minutes to it. */
    private static final long DAY_MICROS = Duration.ofDays(1).toNanos() / 1_000;

    private final Vertx vertx;
    private final Reports reports;
    private final Reconciliation reconciliation;
    private final SessionReader sessions;
    private final AccountSource accounts;
    private final Clock clock;

    public ReportingApi(
            Vertx vertx,
            Reports reports,
            Reconciliation reconciliation,
            SessionReader sessions,
            AccountSource accounts,
            Clock clock) {
        this.vertx = vertx;
        this.reports = reports;
        this.reconciliation = reconciliation;
        this.sessions = sessions;
        this.accounts = accounts;
        this.clock = clock;
    }

    /** Answers a request for an account or a firm that the caller may read, or for all accounts. */
    @FunctionalInterface
    private interface Report {
        Future<Reply> answer(ApiRequest request, OptionalInt account);
    }

    /** Creates the router of all operations. Fails if the contract cannot be read. */
    public Future<Router> router() {
        return Contract.read(vertx, GROUP).map(contract -> {
            Operations operations = new Operations(contract)
                    .put("tradeHistory", forAll(this::trades))
                    .put("orderHistory", forAll(this::orders))
                    .put("customerReport", forAll(this::customers))
                    .put("taxReport", forAll(this::tax))
                    .put("settlementReport", forAll(this::settlement))
                    .put("bestExecutionReport", forAll(this::bestExecution))
                    .put("complianceReport", forStaff(this::compliance))
                    .put("reconciliationReport", forStaff(this::reconcile));
            return ContractRouter.create(vertx, contract, (operation, context) -> {
                token(context.request().getHeader("Authorization"));
                return operations.answer(operation, context).recover(ReportingApi::unavailable);
            });
        });
    }

    private AccessToken token(@Nullable String authorization) {
        return BearerTokens.require(sessions, authorization, clock.millis());
    }

    /** Only a problem is an answer. All other failures come from the database. */
    private static Future<Reply> unavailable(Throwable failure) {
        return Future.failedFuture(
                failure instanceof Problem
                        ? failure
                        : Problem.of(ErrorCode.UNAVAILABLE, "The reports are not available: " + failure.getMessage())
                                .retryAfter(1));
    }

    private Operations.Handler forStaff(Report report) {
        return request -> {
            Role role = token(request.authorization()).role();
            if (role == Role.TRADER) {
                throw Problem.of(
                        ErrorCode.NOT_ALLOWED,
                        "The role trader may not make this call, allowed are operator and auditor");
            }
            return report.answer(request, OptionalInt.empty());
        };
    }

    private Operations.Handler forAll(Report report) {
        return request -> {
            String authorization = String.valueOf(request.authorization());
            OptionalInt wanted =
                    request.text("account").stream().mapToInt(Integer::parseInt).findFirst();
            return token(authorization).role() == Role.TRADER
                    ? accounts.account(authorization, wanted)
                            .compose(allowed -> report.answer(request, OptionalInt.of(allowed)))
                    : report.answer(request, wanted);
        };
    }

    private Future<Reply> trades(ApiRequest request, OptionalInt account) {
        return filter(request, account, 0, PAGE)
                .compose(filter -> reports.trades(filter).compose(table -> page(request, table, filter, "sequence")));
    }

    private Future<Reply> orders(ApiRequest request, OptionalInt account) {
        return filter(request, account, 0, PAGE)
                .compose(filter -> reports.orders(filter).compose(table -> page(request, table, filter, "orderId")));
    }

    private Future<Reply> bestExecution(ApiRequest request, OptionalInt account) {
        return filter(request, account, 0, PAGE)
                .compose(filter ->
                        reports.bestExecution(filter).compose(table -> page(request, table, filter, "orderId")));
    }

    private Future<Reply> customers(ApiRequest request, OptionalInt account) {
        return filter(request, account, 0, MAX_ROWS)
                .compose(reports::customers)
                .compose(table -> reply(request, table, new JsonObject()));
    }

    private Future<Reply> tax(ApiRequest request, OptionalInt account) {
        int number = account.orElseThrow(
                () -> Problem.of(ErrorCode.MISSING_PARAMETER, "taxReport needs the parameter account")
                        .field("account"));
        return reports.requireAccount(number)
                .compose(single -> filter(request, account, 0, MAX_ROWS))
                .compose(filter -> new TaxReport(reports).of(number, filter))
                .compose(table -> reply(request, table, new JsonObject()));
    }

    private Future<Reply> compliance(ApiRequest request, OptionalInt account) {
        return reports.position()
                .compose(position -> filter(request, account, Math.max(0, position.time() - DAY_MICROS), PAGE))
                .compose(filter -> reports.compliance(request.text("check").orElse("all"), filter))
                .compose(table -> reply(request, table, new JsonObject()));
    }

    private Future<Reply> settlement(ApiRequest request, OptionalInt account) {
        LocalDate date;
        try {
            date = LocalDate.parse(request.required("date"));
        } catch (DateTimeException noDate) {
            throw Problem.of(ErrorCode.INVALID_PARAMETER, "The date does not exist")
                    .field("date")
                    .allowed("a date such as 2026-03-02");
        }
        return reports.settlement(date, account).compose(table -> reply(request, table, new JsonObject()));
    }

    private Future<Reply> reconcile(ApiRequest request, OptionalInt account) {
        boolean all = request.text("all").orElse("false").equals("true");
        return reconciliation
                .compare(all, MAX_ROWS)
                .compose(result -> reply(
                        request,
                        result.table(),
                        new JsonObject().put("compared", result.compared()).put("after", result.output())));
    }

    /**
     * Reads the filters of a request.
     *
     * @param start the start if the request has none
     * @param limit the maximum number of rows if the request has none
     */
    private Future<Filter> filter(ApiRequest request, OptionalInt account, long start, int limit) {

        Optional<Filter.Key> before = request.text("before").map(Filter.Key::parse);
        Future<OptionalInt> instrument = request.text("symbol")
                .map(symbol -> reports.instrument(symbol).map(OptionalInt::of))
                .orElse(Future.succeededFuture(OptionalInt.empty()));
        return instrument.map(known -> new Filter(
                account,
                known,
                request.whole("startTime", start),
                Math.min(request.whole("endTime", Filter.NO_END), Filter.NO_END),
                before,
                request.number("limit", limit)));
    }

    /** Adds the key of the next page, if the page is full. */
    private Future<Reply> page(ApiRequest request, Table table, Filter filter, String number) {
        JsonObject more = new JsonObject();
        if (table.rows().size() == filter.limit()) {
            JsonObject last = table.rows().getLast();
            more.put("next", last.getLong("time") + "." + last.getValue(number));
        }
        return reply(request, table, more);
    }

    private Future<Reply> reply(ApiRequest request, Table table, JsonObject more) {
        if (request.text("format").orElse("json").equals("csv")) {
            return Future.succeededFuture(Reply.csv(table.csv()));
        }
        return reports.position()
                .map(position -> Reply.ok(new JsonObject()
                        .put("rows", new JsonArray(table.rows()))
                        .mergeIn(more)
                        .put("sequence", position.output())
                        .put("time", position.time())));
    }
}
