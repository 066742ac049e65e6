package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.admin.call.Calls;
import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.gateway.backoffice.webhooks.OpenRequests;
import dev.bourse.gateway.backoffice.webhooks.Webhooks;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Transfer;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The approved transfers as requests to the bank, and the bank's answers. The bank claims a payment before it pays. The
 * exchange applies a claim and a cancellation one after the other, so only one of them succeeds.
 */
final class Payments implements OpenRequests {
    private static final List<TransferState> ANSWERS =
            List.of(TransferState.SENT, TransferState.PAID, TransferState.FAILED);
    private static final Set<RejectReason> WAITS = EnumSet.of(
            RejectReason.WITHDRAWALS_FROZEN,
            RejectReason.WITHDRAWALS_HALTED,
            RejectReason.INSUFFICIENT_MARGIN,
            RejectReason.LOAN_OUTSTANDING,
            RejectReason.ASSET_MISSING,
            RejectReason.ACCOUNT_KILLED,
            RejectReason.FIRM_KILLED,
            RejectReason.ACCOUNT_NOT_VERIFIED);

    private final ExchangeService exchange;
    private final TransferCalls transfers;
    private final Payees payees;
    private final Webhooks webhooks;

    Payments(ExchangeService exchange, TransferCalls transfers, Payees payees, Webhooks webhooks) {
        this.exchange = exchange;
        this.transfers = transfers;
        this.payees = payees;
        this.webhooks = webhooks;
    }

    void addTo(Calls calls) {
        calls.put(
                Call.ANSWER_PAYMENT,
                request -> transfers.named(request).compose(transfer -> answer(transfer, request.body())));
    }

    private Future<Reply> answer(Transfer transfer, Fields fields) {
        var body = new Body.PaymentAnswer(fields);
        TransferState next = body.status().choice(ANSWERS);
        Api.PaymentAnswered answered =
                new Api.PaymentAnswered().id(String.valueOf(transfer.id())).status(next);
        return transfers
                .move(transfer, List.of(next), TransferCalls.reason(body.reason()))
                .compose(reason -> {
                    if (reason == RejectReason.NULL_VAL || reason == RejectReason.TRANSFER_REPEATED) {
                        return Future.succeededFuture(Reply.ok(answered.repeated(reason != RejectReason.NULL_VAL)));
                    }
                    Future<Void> restarted =
                            WAITS.contains(reason) ? webhooks.restart(id(transfer)) : Future.succeededFuture();
                    return restarted.compose(done -> Future.failedFuture(Rejections.problem(reason)));
                });
    }

    @Override
    public int count() {
        return exchange.model().transfers().payments().size();
    }

    @Override
    public long[] numbers() {
        return exchange.model().transfers().payments().stream()
                .mapToLong(Long::longValue)
                .toArray();
    }

    @Override
    public Optional<Webhook> webhook(long number) {
        return exchange.model()
                .transfers()
                .find(number)
                .filter(transfer ->
                        transfer.state() == TransferState.APPROVED || transfer.state() == TransferState.SENT)
                .filter(transfer -> transfer.terms().type() == TransferType.DEPOSIT || mayLeave(transfer.account()))
                .map(transfer -> new Webhook(
                        id(transfer),
                        Fields.wireName(transfer.terms().type()) + ".approved",
                        transfer.account(),
                        transfer.createdMicros(),
                        transfer.state() == TransferState.SENT,
                        () -> data(transfer)));
    }

    /** The time tells transfers apart that got the same id after the exchange was restored. */
    private static String id(Transfer transfer) {
        return "payment_" + transfer.id() + "_" + transfer.createdMicros();
    }

    /** Only avoids sending the bank requests that it could not claim. The exchange makes the real decision. */
    private boolean mayLeave(int id) {
        ReadModel model = exchange.model();
        Account account = model.account(id).orElseThrow();
        boolean ofStoppedFirm = account.firm() != 0
                && model.account(account.firm()).filter(Payments::isStopped).isPresent();
        return !model.isHalted()
                && !model.transfers().isMarketFrozen()
                && !isStopped(account)
                && !ofStoppedFirm
                && (id == Accounts.EXCHANGE || account.kyc() == Kyc.VERIFIED);
    }

    private static boolean isStopped(Account account) {
        return account.isFrozen() || account.isKilled();
    }

    private Future<JsonObject> data(Transfer transfer) {
        return payees.describe(List.of(transfer)).map(described -> {
            JsonObject data = described.getFirst().json();
            if (transfer.terms().type() == TransferType.WITHDRAWAL && !data.containsKey("destination")) {
                throw new IllegalStateException("the destination of transfer " + transfer.id() + " cannot be read");
            }
            // Each attempt has the same content.
            List.of("status", "updateTime", "reason").forEach(data::remove);
            return data;
        });
    }
}
