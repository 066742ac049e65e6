package dev.bourse.gateway.backoffice.users;

import dev.bourse.admin.access.KeyLimits;
import dev.bourse.admin.call.ExchangeView;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.json.FirmDocuments;
import dev.bourse.market.bar.Split;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Connects the admin features to the gateway's read model. */
public record GatewayExchangeView(ExchangeService exchange) implements ExchangeView {
    @Override
    public Future<Void> declared() {
        return exchange.declared();
    }

    @Override
    public Future<Void> caughtUp() {
        return exchange.caughtUp();
    }

    @Override
    public Future<Void> synchronise() {
        return exchange.synchronise();
    }

    @Override
    public void requireCurrent() {
        exchange.requireCurrent();
    }

    @Override
    public KeyLimits keyLimits(Field limits) {
        exchange.requireCurrent();
        return KeyLimitsReader.read(new Body.NewKeyLimits(limits.fields()), exchange.model());
    }

    @Override
    public Optional<ExchangeView.Listing> listing(String symbol) {
        return exchange.model().instrument(symbol).map(listed -> {
            long ticks =
                    listed.lastPrice() > 0 ? listed.lastPrice() : listed.rules().referencePrice();
            return new ExchangeView.Listing(
                    listed.symbol(), listed.isDelisted(), listed.tick().text(ticks));
        });
    }

    @Override
    public Function<String, List<Split>> splits() {
        List<CorporateAction> applied = exchange.model().actions().before(Long.MAX_VALUE).stream()
                .filter(action -> action.isApplied(ActionKind.SPLIT))
                .toList();
        return symbol -> exchange.model().instrument(symbol).stream()
                .flatMap(listed -> applied.stream()
                        .filter(action -> action.asset() == listed.base().id()))
                .map(action -> new Split(
                        action.timeMicros(),
                        action.terms().newShares(),
                        action.terms().oldShares()))
                .toList();
    }

    @Override
    public long restoreOffset(long step) {
        return exchange.model().timelines().current().offset(step);
    }

    @Override
    public Optional<JsonObject> changedValue(Call call, Request request) {
        return switch (call) {
            case VERIFY, KILL_SWITCH, SET_CREDIT_LIMIT, LIQUIDATE ->
                account(text(request.parameters().account()));
            case DEPOSIT -> account(text(new Body.Deposit(request.body()).account()));
            case CHANGE_TRANSFER, ANSWER_PAYMENT ->
                transfer(text(request.parameters().id()));
            case CHANGE_PHASE ->
                exchange.model()
                        .instrument(text(request.parameters().symbol()))
                        .map(listed -> Documents.instrument(listed, exchange.model(), exchange.isPrefunded())
                                .json());
            default -> Optional.empty();
        };
    }

    private Optional<JsonObject> account(String number) {
        return number.matches("\\d{1,9}")
                ? exchange.model()
                        .account(Integer.parseInt(number))
                        .map(account -> account.isFirm()
                                ? FirmDocuments.summary(account).json()
                                : Documents.account(account, exchange.model()).json())
                : Optional.empty();
    }

    private Optional<JsonObject> transfer(String id) {
        return id.matches("\\d{1,18}")
                ? exchange.model()
                        .transfers()
                        .find(Long.parseLong(id))
                        .map(found -> Documents.transfer(found).json())
                : Optional.empty();
    }

    private static String text(Field field) {
        return String.valueOf(field.orNull());
    }
}
