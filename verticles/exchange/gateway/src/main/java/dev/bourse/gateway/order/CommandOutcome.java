package dev.bourse.gateway.order;

import dev.bourse.exchange.protocol.AllCancelledDecoder;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.risk.BrokenRule;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Loans;
import dev.bourse.gateway.model.Order.Status;
import dev.bourse.platform.http.problem.Problem;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The result of a command for its order, account or instrument. Outputs about other orders are ignored, for example
 * about the other side of a trade or about orders that have expired. Not thread-safe.
 */
public final class CommandOutcome {
    private long orderId;
    private String clientOrderId = "";
    private int instrumentId;
    private long timeMicros;
    private long quantity;
    private long remaining;
    private long cancelled;
    private long ordersCancelled;
    private long filled;
    private long value;
    private long fee;
    private long baseFee;
    private @Nullable RejectReason rejection;
    private long allowed;
    private int rejectedAccount;
    private @Nullable BrokenRule brokenRule;
    private @Nullable CancelReason cancelReason;

    private CommandOutcome(long orderId) {
        this.orderId = orderId;
    }

    /** @param orderId the order, 0 for the one that the command places or cancels */
    public static CommandOutcome of(CommittedAnswer answer, long orderId) {
        CommandOutcome outcome = new CommandOutcome(orderId);
        UnsafeBuffer buffer = new UnsafeBuffer(answer.messages());
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        int at = 0;
        while (at < buffer.capacity()) {
            header.wrap(buffer, at);
            outcome.read(buffer, at, header);
            at += MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        }
        return outcome;
    }

    /** Why the exchange rejected the command, empty if it did not. */
    public Optional<RejectReason> rejection() {
        return Optional.ofNullable(rejection);
    }

    /** If a limit is the reason for the rejection, what it allows in ticks, lots or units. Otherwise 0. */
    public long allowed() {
        return allowed;
    }

    /** The error for a rejected order or change, which names the broken rule or what the limit allows. */
    public Optional<Problem> problem(ListedInstrument instrument, boolean buy, Loans loans) {
        Asset currency = loans.currency(rejectedAccount, instrument);
        return brokenRule != null
                ? Optional.of(Rejections.problem(brokenRule, instrument))
                : rejection().map(reason -> Rejections.problem(reason, allowed, instrument, buy, currency));
    }

    public long orderId() {
        return orderId;
    }

    /** The client order id, empty if there is none. */
    public String clientOrderId() {
        return clientOrderId;
    }

    /** When the order was accepted or cancelled, in microseconds since 1970 UTC. */
    public long timeMicros() {
        return timeMicros;
    }

    /** The total quantity of the order. */
    public long quantity() {
        return quantity;
    }

    /** The open quantity of the order. */
    public long remaining() {
        return cancelReason == null ? remaining : 0;
    }

    /** The executed quantity of the order. */
    public long filled() {
        return filled;
    }

    /** What the command executed, in quote units without fee. */
    public long value() {
        return value;
    }

    /** The fee for the command's executions, in quote units. */
    public long fee() {
        return fee;
    }

    /** The fee for the command's executions, in base units. */
    public long baseFee() {
        return baseFee;
    }

    /** The number of the instrument. */
    public int instrumentId() {
        return instrumentId;
    }

    /** The cancelled quantity of the order. */
    public long cancelled() {
        return cancelled;
    }

    /** The number of orders that a mass cancel has cancelled. */
    public long ordersCancelled() {
        return ordersCancelled;
    }

    /** The state of the order. */
    public Status status() {
        return cancelReason != null ? Status.CANCELLED : remaining == 0 ? Status.FILLED : Status.NEW;
    }

    /** Why the order was cancelled, null if it was not. */
    public @Nullable CancelReason cancelReason() {
        return cancelReason;
    }

    private void read(UnsafeBuffer buffer, int at, MessageHeaderDecoder header) {
        switch (header.templateId()) {
            case RejectedDecoder.TEMPLATE_ID -> {
                RejectedDecoder rejected = new RejectedDecoder().wrapAndApplyHeader(buffer, at, header);
                rejection = rejected.reason();
                allowed = rejected.allowed();
                rejectedAccount = rejected.accountId();
                brokenRule = BrokenRule.of(rejected).orElse(null);
            }
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                accepted(new OrderAcceptedDecoder().wrapAndApplyHeader(buffer, at, header));
            case ExecutedDecoder.TEMPLATE_ID -> {
                ExecutedDecoder executed = new ExecutedDecoder().wrapAndApplyHeader(buffer, at, header);
                if (executed.orderId() == orderId) {
                    remaining = executed.remaining();
                    filled += executed.quantity();
                    value += executed.value();
                    fee += executed.fee();
                    baseFee += executed.baseFee();
                }
            }
            case OrderCancelledDecoder.TEMPLATE_ID ->
                cancelled(new OrderCancelledDecoder().wrapAndApplyHeader(buffer, at, header));
            case AllCancelledDecoder.TEMPLATE_ID ->
                ordersCancelled = new AllCancelledDecoder()
                        .wrapAndApplyHeader(buffer, at, header)
                        .orders();
            default -> {}
        }
    }

    private void accepted(OrderAcceptedDecoder event) {
        if (orderId == 0) {
            orderId = event.orderId();
            clientOrderId = event.clientOrderId();
            instrumentId = event.instrumentId();
            timeMicros = event.timestamp();
            quantity = event.quantity();
            remaining = quantity;
        }
    }

    private void cancelled(OrderCancelledDecoder event) {
        if (orderId == 0 || event.orderId() == orderId) {
            orderId = event.orderId();
            clientOrderId = event.clientOrderId();
            instrumentId = event.instrumentId();
            timeMicros = event.timestamp();
            filled = event.filled();
            cancelled = event.quantity();
            cancelReason = event.reason();
        }
    }
}
