package dev.bourse.gateway.backoffice.market;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.protocol.ActionChangedDecoder;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.ActionState;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Lists splits, dividends and changes of symbols. Operators schedule and cancel them. */
final class ActionCalls {
    private static final List<ActionKind> KINDS =
            List.of(ActionKind.SPLIT, ActionKind.DIVIDEND, ActionKind.SYMBOL_CHANGE);
    private static final List<ActionState> STATES =
            List.of(ActionState.SCHEDULED, ActionState.APPLIED, ActionState.CANCELLED, ActionState.FAILED);
    /** A page with a filter ends after this many actions, even if few of them have matched. */
    private static final int MAX_SEARCHED = 10_000;

    private final ExchangeService exchange;

    ActionCalls(ExchangeService exchange) {
        this.exchange = exchange;
    }

    void addTo(Calls calls) {
        calls.put(Call.CORPORATE_ACTIONS, request -> exchange.caughtUp().map(caughtUp -> list(request.parameters())))
                .put(Call.SCHEDULE_CORPORATE_ACTION, this::schedule)
                .put(Call.CANCEL_CORPORATE_ACTION, this::cancel);
    }

    private Reply list(Parameters parameters) {
        Predicate<CorporateAction> wanted = filter(parameters);
        int limit = Pages.limit(parameters);
        List<Api.CorporateAction> found = new ArrayList<>();
        int searched = 0;
        for (CorporateAction action :
                exchange.model().actions().before(parameters.after().wholeOr(Long.MAX_VALUE))) {
            if (wanted.test(action)) {
                found.add(document(action));
            }
            if (found.size() == limit || ++searched == MAX_SEARCHED) {
                return Reply.ok(new Api.CorporateActions().actions(found).next(String.valueOf(action.id())));
            }
        }
        return Reply.ok(new Api.CorporateActions().actions(found));
    }

    /** A split or a dividend belongs to all instruments of its asset. */
    private Predicate<CorporateAction> filter(Parameters parameters) {
        ActionState state = parameters.status().choice(STATES, ActionState.NULL_VAL);
        long start = parameters.startTime().wholeOr(0);
        Predicate<CorporateAction> inState =
                action -> (state == ActionState.NULL_VAL || action.state() == state) && action.timeMicros() >= start;
        if (!parameters.symbol().isPresent()) {
            return inState;
        }
        ListedInstrument instrument =
                exchange.model().listed(parameters.symbol().text());
        return inState.and(action -> action.terms().kind() == ActionKind.SYMBOL_CHANGE
                ? action.instrument() == instrument.id()
                : action.asset() == instrument.base().id());
    }

    /** The answer begins with the output that schedules the action, and may lack later ones. */
    private Future<Reply> schedule(Request request) {
        var body = new Body.NewCorporateAction(request.body());
        ListedInstrument instrument = exchange.model().listed(body.symbol().text());
        int exDate = exDate(body);
        CorporateAction.Terms terms = terms(body, instrument);
        Future<Reply> scheduled =
                exchange.reply(exchange.commands().scheduleAction(instrument.id(), exDate, terms), answer -> {
                    long id = answer.lastOf(ActionChangedDecoder::new).actionId();
                    return Reply.created(document(exchange.model().actions().get(id)));
                });
        return scheduled.recover(failure -> Future.failedFuture(explain(failure, terms, instrument)));
    }

    private static Throwable explain(Throwable failure, CorporateAction.Terms terms, ListedInstrument instrument) {
        if (terms.kind() != ActionKind.SPLIT) {
            String rule = terms.amount() > 0 ? "below the market price" : "above 0";
            return Rejections.explain(failure, ErrorCode.INVALID_DIVIDEND, "amount", "The dividend must be " + rule);
        }
        String rule = terms.newShares() == terms.oldShares()
                ? "newShares and oldShares must differ, but both are " + terms.newShares()
                : instrument.base().symbol() + " cannot be split, because it is the currency of an instrument";
        return Rejections.explain(failure, ErrorCode.INVALID_SPLIT, "newShares", rule);
    }

    private Future<Reply> cancel(Request request) {
        long id = request.parameters().id().positive();
        return exchange.reply(
                exchange.commands().cancelAction(id),
                answer -> Reply.ok(document(exchange.model().actions().get(id))));
    }

    /** An action cannot be undone, so a missing date is an error and does not mean "now". */
    private static int exDate(Body.NewCorporateAction body) {
        if (body.now().flag()) {
            if (body.exDate().isPresent()) {
                throw body.exDate().invalid("omitted if now is set");
            }
            return 0;
        }
        try {
            long day = LocalDate.parse(body.exDate().text(10)).toEpochDay();
            if (day > 0) {
                return Math.toIntExact(day);
            }
            throw Problem.of(ErrorCode.INVALID_EX_DATE).field("exDate");
        } catch (DateTimeException invalid) {
            throw body.exDate().invalid("a date such as 2027-03-15");
        }
    }

    CorporateAction.Terms terms(Body.NewCorporateAction body, ListedInstrument instrument) {
        ActionKind kind = body.type().choice(KINDS);
        for (ActionKind other : KINDS) {
            List<Field> fields = switch (other) {
                case SPLIT -> List.of(body.newShares(), body.oldShares(), body.cashInLieuPrice());
                case DIVIDEND -> List.of(body.amount());
                case SYMBOL_CHANGE, NULL_VAL -> List.of(body.newSymbol());
            };
            for (Field field : fields) {
                if (other != kind && field.isPresent()) {
                    throw field.invalid("omitted when type is " + Fields.wireName(kind));
                }
            }
        }
        return switch (kind) {
            case SPLIT -> split(body, instrument);
            case DIVIDEND -> dividend(body, instrument);
            case SYMBOL_CHANGE, NULL_VAL ->
                CorporateAction.Terms.symbolChange(NewInstrument.newSymbol(body.newSymbol()));
        };
    }

    private CorporateAction.Terms dividend(Body.NewCorporateAction body, ListedInstrument instrument) {
        boolean tinyLots = instrument.lot().size().stripTrailingZeros().scale() > CorporateAction.DIVIDEND_DECIMALS;
        return tinyLots && exchange.model().version() >= 4
                ? CorporateAction.Terms.blockDividend(
                        forLots(CorporateAction.DIVIDEND_BLOCK, body.amount(), instrument))
                : CorporateAction.Terms.dividend(forLots(1, body.amount(), instrument));
    }

    private CorporateAction.Terms split(Body.NewCorporateAction body, ListedInstrument instrument) {
        int newShares = body.newShares().integer();
        int oldShares = body.oldShares().integer();
        boolean fractions = newShares % oldShares != 0;
        Field cashInLieu = body.cashInLieuPrice();
        if (!cashInLieu.isPresent()) {
            if (fractions && exchange.isPrefunded()) {
                throw Problem.of(
                                ErrorCode.ACTION_NEEDS_PRICE,
                                "%s is missing. A %d-for-%d split pays for fractions at this price per pre-split share"
                                        .formatted(cashInLieu.name(), newShares, oldShares))
                        .field(cashInLieu.name());
            }
            return CorporateAction.Terms.split(newShares, oldShares);
        }
        if (!fractions) {
            throw cashInLieu.invalid("omitted if newShares is a multiple of oldShares");
        }
        if (exchange.model().version() < 4) {
            throw Problem.of(ErrorCode.UPGRADE_INCOMPLETE).field(cashInLieu.name());
        }
        long price = forLots(1, cashInLieu, instrument);
        if (price <= 0) {
            throw cashInLieu.invalid("above 0");
        }
        return CorporateAction.Terms.split(newShares, oldShares, price);
    }

    /** The request has the amount for a share, and the exchange that for some lots. */
    private static long forLots(int lots, Field field, ListedInstrument instrument) {
        int decimals = instrument.quote().decimals() + CorporateAction.DIVIDEND_DECIMALS;
        try {
            return field.decimal()
                    .multiply(instrument.lot().times(lots))
                    .movePointRight(decimals)
                    .longValueExact();
        } catch (ArithmeticException unfit) {
            throw field.invalid("an amount within the price range whose value per lot is a multiple of "
                    + BigDecimal.ONE
                            .movePointLeft(decimals)
                            .divide(BigDecimal.valueOf(lots))
                            .toPlainString());
        }
    }

    private Api.CorporateAction document(CorporateAction action) {
        ListedInstrument instrument =
                exchange.model().instrument(action.instrument()).orElseThrow();
        CorporateAction.Terms terms = action.terms();
        Api.CorporateAction json = new Api.CorporateAction()
                .id(String.valueOf(action.id()))
                .symbol(instrument.symbol())
                .type(terms.kind())
                .exDate(LocalDate.ofEpochDay(action.exDate()).toString())
                .status(action.state())
                .updateTime(action.timeMicros())
                .sequence(action.sequence());
        if (action.state() == ActionState.FAILED) {
            json.reason(Fields.wireName(action.failure()));
        }
        if (terms.kind() == ActionKind.SPLIT && terms.amount() > 0) {
            json.cashInLieuPrice(perShare(terms, instrument))
                    .asset(instrument.quote().symbol());
        }
        return switch (terms.kind()) {
            case SPLIT -> json.newShares(terms.newShares()).oldShares(terms.oldShares());
            case DIVIDEND ->
                json.amount(perShare(terms, instrument))
                        .asset(instrument.quote().symbol());
            case SYMBOL_CHANGE, NULL_VAL ->
                json.oldSymbol(action.formerSymbol()).newSymbol(terms.symbol());
        };
    }

    private static String perShare(CorporateAction.Terms terms, ListedInstrument instrument) {
        int decimals = instrument.quote().decimals();
        BigDecimal share = terms.perLot()
                .movePointLeft(decimals)
                .divide(instrument.lot().size(), MathContext.DECIMAL64)
                .stripTrailingZeros();
        return share.setScale(Math.max(decimals, share.scale())).toPlainString();
    }
}
