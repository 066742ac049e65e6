package dev.bourse.fix.order;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.AllCancelledDecoder;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.CancelTimerSetDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderPreviewedDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderTermsChangedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.fix.message.FixBody;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Fields;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import quickfix.field.CopyMsgIndicator;
import quickfix.field.ExecID;
import quickfix.field.ExecRestatementReason;
import quickfix.field.ExecType;
import quickfix.field.OrdStatus;
import quickfix.field.OrigClOrdID;
import quickfix.field.Text;
import quickfix.field.TransactTime;

/**
 * Applies the outputs of the exchange to the orders of a session, and reports each change to the client.
 *
 * <p>Another process gets the same state from a {@link #checkpoint}, the requests after it and the outputs after it. It
 * is silent up to the last output that was {@link #reported}. Not thread-safe.
 */
public final class OrderReporter {
    final SessionOrders orders;
    final boolean dropCopy;

    private final OrderClient client;
    private final OrderReports reports;
    private final ModelOrders fromModel;
    /** The timelines to which the output numbers refer. */
    private Timelines timelines = Timelines.NONE;

    private long applied;
    private long silentUntil;
    private long reported;
    private long timeMicros;
    private byte[] lastCheckpoint = {};
    private long checkpointOutput;
    private @Nullable ReportRouter router;

    /**
     * @param stream the session's stream of commands
     * @param dropCopy whether the session reports all orders that the client may read, and not its own
     */
    public OrderReporter(OrderClient client, int stream, boolean dropCopy) {
        this.client = client;
        this.dropCopy = dropCopy;
        orders = new SessionOrders(stream);
        reports = new OrderReports(client);
        fromModel = new ModelOrders(client, orders, reports);
    }

    /** Starts a new session after the last output in the model. */
    public void begin() {
        timelines = client.model().timelines();
        applied = client.model().applied();
        if (dropCopy) {
            fromModel.addReadable();
        }
    }

    /**
     * Continues a session with its checkpoint and its later results of {@link #newRequests}.
     *
     * @param quietOutput an output at which the state {@link #equalsCheckpoint}, or 0
     */
    public void resume(byte[] checkpoint, List<byte[]> laterRequests, long lastReported, long quietOutput) {
        lastCheckpoint = checkpoint;
        checkpointOutput = transfer(new EntryBytes(checkpoint), 0);
        applied = Math.max(checkpointOutput, quietOutput);
        laterRequests.forEach(orders.requests::loadNew);
        reported = lastReported;
        silentUntil = lastReported;
        if (!dropCopy && orders.isIdle() && !isOfOtherTimeline() && !hasMissedAmendment() && !hasMissedLiquidation()) {
            applied = Math.max(applied, client.model().applied());
        }
    }

    private boolean hasMissedAmendment() {
        return client.model().amended().list().stream()
                .anyMatch(amendment -> amendment.output() > applied && client.mayRead(amendment.account()));
    }

    private boolean hasMissedLiquidation() {
        return client.model()
                .account(client.homeAccount())
                .filter(home -> home.lastLiquidation() > applied)
                .isPresent();
    }

    /** Continues from the model, because the exchange has deleted the outputs. The client gets the orders' states. */
    public void skipLostOutputs() {
        fromModel.restateAll();
        begin();
    }

    /** The timelines to which the output numbers in a {@link #checkpoint} refer. */
    public static Timelines timelinesOf(byte[] checkpoint) {
        return new EntryBytes(checkpoint).value("timelines", Timelines.NONE);
    }

    /** Whether the exchange was restored or replaced since the session ran, so that it must {@link #changeTimeline}. */
    public boolean isOfOtherTimeline() {
        return !timelines.equals(client.model().timelines());
    }

    /** Continues from the model of a restored exchange. The client learns which of its orders are different now. */
    public void changeTimeline() {
        long known = Math.max(applied, reported);
        fromModel.restateRestored(client.model().timelines().locate(timelines, known), known);
        reported = 0;
        silentUntil = 0;
        begin();
    }

    /** The requests since the last call or checkpoint. */
    public byte[] newRequests() {
        return orders.requests.saveNew(client.model().version());
    }

    /** The whole state. */
    public byte[] checkpoint() {
        checkpointOutput = applied();
        lastCheckpoint = save();
        return lastCheckpoint;
    }

    /**
     * Whether the state equals the last checkpoint, apart from the number of the last output. If not, a
     * {@link #checkpoint} must follow.
     */
    public boolean equalsCheckpoint() {
        return Arrays.equals(lastCheckpoint, save());
    }

    private byte[] save() {
        EntryBytes out = new EntryBytes(client.model().version());
        transfer(out, checkpointOutput);
        return out.written();
    }

    /** Returns the number of the last output that the snapshot includes. */
    private long transfer(EntryBytes snapshot, long output) {
        timelines = snapshot.value("timelines", timelines);
        long last = snapshot.number("applied output", output);
        orders.transfer(snapshot);
        return last;
    }

    /** The requests that wait for the exchange. */
    public RequestQueue requests() {
        return orders.requests;
    }

    /** The number of the last output that the state includes. */
    public long applied() {
        return router == null ? applied : Math.max(applied, router.delivered());
    }

    /** The number of the last output that has a report. */
    public long reported() {
        return reported;
    }

    /** Takes the next outputs from a router, which must not be ahead of this session. */
    public void follow(ReportRouter next) {
        unfollow();
        router = next;
        next.add(this);
    }

    /** Takes no more outputs. */
    public void unfollow() {
        applied = applied();
        if (router != null) {
            router.remove(this);
            router = null;
        }
    }

    /** Whether a drop copy reports an order, or has done so until its rights changed. */
    boolean copies(int account, long orderId) {
        return client.mayRead(account) || orders.find(orderId) != null;
    }

    /** Moves to an output. Returns false if the state includes it already. */
    boolean advance(long number, long timeMicros) {
        boolean isNew = number > applied;
        applied = Math.max(applied, number);
        this.timeMicros = timeMicros;
        return isNew;
    }

    /** Returns whether the session follows the order. */
    boolean accepted(OrderAcceptedDecoder event, NewOrder placed, boolean suspended) {
        PendingRequest request = dropCopy || placed.parentId() != 0 ? null : answer(event.correlationId());
        boolean follows = dropCopy ? client.mayRead(event.accountId()) : placed.parentId() != 0 || request != null;
        if (request != null) {
            // A later command has begun, so the exits of earlier ones have all arrived.
            orders.stopAwaitingExits();
        }
        if (follows) {
            add(event, placed, suspended, request == null ? orders.echoedOf(placed.parentId()) : request.echoed());
        }
        return follows;
    }

    /** The exchange has placed an order to close a position. Returns whether the session follows it. */
    boolean liquidated(OrderAcceptedDecoder event, NewOrder placed) {
        int account = event.accountId();
        int home = client.homeAccount();
        if (!dropCopy
                && (home == 0
                        || (home != account && home != client.model().firms().firmOf(account)))) {
            return false;
        }
        // This report depends on rights, which may be different when another process checks them.
        client.holdReports();
        boolean follows = client.mayRead(account);
        if (follows) {
            add(event, placed, /* suspended= */ false, EchoedFields.NONE);
        }
        reported = Math.max(reported, applied);
        return follows;
    }

    private void add(OrderAcceptedDecoder event, NewOrder placed, boolean suspended, EchoedFields echoed) {
        SessionOrder order = SessionOrder.of(event, placed, tickDivisor(event.instrumentId()));
        order.echoed = echoed;
        order.suspended = suspended;
        order.mayBeOfDay = false;
        orders.add(order);
        // If this is an exit, it now covers all shares of its bracket.
        orders.stopAwaitingExit(order.parentId);
        report(reports.change(order, ExecType.NEW));
    }

    void executed(ExecutedDecoder event) {
        SessionOrder order = find(event.accountId(), event.orderId());
        if (order != null) {
            long filled = order.quantity - event.remaining();
            // An order taken from the model already includes this execution.
            order.value += filled > order.filled ? event.value() : 0;
            order.filled = filled;
            order.status = OrdStatus.PARTIALLY_FILLED;
            order.awaitsExit = order.isBracket && !dropCopy;
            if (event.remaining() == 0) {
                orders.end(order, OrdStatus.FILLED);
            }
            report(reports.trade(order, event));
        }
    }

    /** A session that has forgotten some of its orders reports all amendments of its accounts, so that none is lost. */
    void amended(TradeAmendedDecoder event) {
        SessionOrder order = orders.find(event.orderId());
        boolean mayRead = client.mayRead(event.accountId());
        // This report depends on rights, which may be different when another process checks them.
        client.holdReports();
        if (dropCopy ? mayRead : order != null || (mayRead && orders.mayHaveForgotten())) {
            report(reports.amended(order, event));
        }
        reported = Math.max(reported, applied);
    }

    void cancelled(OrderCancelledDecoder event, boolean requested) {
        PendingRequest request = requested ? answer(event.correlationId()) : null;
        SessionOrder order = find(event.accountId(), event.orderId());
        if (order == null) {
            if (request != null && request.kind() == PendingRequest.Kind.CANCEL) {
                report(reports.cancelledForeign(request, event));
            } else {
                changedForeignOrder(request);
            }
            return;
        }
        String original = rename(order, request);
        orders.end(order, order.endBy(event.reason()));
        if (order.status == OrdStatus.FILLED) {
            reportReplace(order, original);
            return;
        }
        report(reports.change(order, order.status == OrdStatus.EXPIRED ? ExecType.EXPIRED : ExecType.CANCELED)
                .put(OrigClOrdID.FIELD, original)
                .put(
                        Text.FIELD,
                        event.reason() == CancelReason.REQUESTED
                                ? ""
                                : event.reason().name().toLowerCase(Locale.ROOT).replace('_', '-')));
    }

    void replaced(OrderReplacedDecoder event, boolean requested) {
        PendingRequest request = requested ? answer(event.correlationId()) : null;
        SessionOrder order = find(event.accountId(), event.orderId());
        if (order == null) {
            changedForeignOrder(request);
            return;
        }
        String original = rename(order, request);
        boolean hasGrown = !requested && event.quantity() > order.quantity;
        boolean hasShrunk = event.quantity() < order.quantity;
        boolean suspended = event.suspended() == Flag.YES;
        String change = suspended == order.suspended ? "moved" : suspended ? "suspended" : "resumed";
        order.suspended = suspended;
        if (hasGrown) {
            // If this is an exit, it now covers all shares of its bracket.
            orders.stopAwaitingExit(order.parentId);
        }
        order.price = event.price();
        order.quantity = event.quantity();
        order.stopPrice = event.stopPrice() == 0 ? order.stopPrice : event.stopPrice();
        if (requested) {
            reportReplace(order, original);
        } else {
            report(hasShrunk ? reports.reduced(order) : reports.restated(order, hasGrown ? "enlarged" : change));
        }
    }

    /** The report follows with the next output. */
    void termsChanged(OrderTermsChangedDecoder event) {
        SessionOrder order = orders.find(event.orderId());
        if (order != null) {
            order.expireTime = event.expireTime() == 0 ? order.expireTime : event.expireTime();
            order.displayQuantity = event.displayQuantity() == 0 ? order.displayQuantity : event.displayQuantity();
        }
    }

    /** @param original empty if the session did not ask for the replace, which FIX then calls a restatement */
    private void reportReplace(SessionOrder order, String original) {
        report(
                original.isEmpty() && !dropCopy
                        ? reports.restated(order, "replaced")
                        : reports.change(order, ExecType.REPLACED).put(OrigClOrdID.FIELD, original));
    }

    /** As in the FIX standard's order state matrix for a split, CumQty and AvgPx are converted to new shares too. */
    void adjusted(OrderAdjustedDecoder event) {
        SessionOrder order = find(event.accountId(), event.orderId());
        if (order != null) {
            order.price = event.price();
            order.quantity = event.quantity();
            order.displayQuantity = event.displayQuantity();
            order.filled = event.quantity() - event.remaining();
            order.stopPrice = event.stopPrice() == 0 ? order.stopPrice : event.stopPrice();
            report(reports.change(order, ExecType.RESTATED)
                    .put(ExecRestatementReason.FIELD, ExecRestatementReason.GT_CORPORATE_ACTION)
                    .put(Text.FIELD, Fields.wireName(event.kind())));
        }
    }

    void triggered(OrderTriggeredDecoder event) {
        SessionOrder order = find(event.accountId(), event.orderId());
        if (order != null) {
            report(
                    client.isFix50()
                            ? reports.change(order, ExecType.TRIGGERED_OR_ACTIVATED_BY_SYSTEM)
                            : reports.restated(order, "triggered"));
        }
    }

    void allCancelled(AllCancelledDecoder event) {
        PendingRequest request = answer(event.correlationId());
        if (request != null) {
            FixBody report = reports.massCancelled(request, event.orders());
            send(
                    event.sides() == Sides.BOTH
                            ? report
                            : report.put(OrderCodes.SIDE, OrderCodes.side(event.sides() == Sides.BUY)));
        }
    }

    void previewed(OrderPreviewedDecoder event) {
        PendingRequest request = answer(event.correlationId());
        if (request != null) {
            report(reports.preview(request, event));
        }
    }

    void timerSet(CancelTimerSetDecoder event) {
        PendingRequest request = answer(event.correlationId());
        if (request != null) {
            send(reports.timerSet(request, event));
        }
    }

    void rejected(RejectedDecoder event) {
        PendingRequest request = answer(event.correlationId());
        if (request != null) {
            reject(request, reports.problem(request, event));
        }
    }

    private void reject(PendingRequest request, Problem problem) {
        SessionOrder order = orders.find(request.order().firstClientId());
        if (order == null && request.order().isNamedById()) {
            order = reports.stored(request.order().id()).orElse(null);
        }
        reports.rejection(request, order, problem).ifPresent(request.isOrder() ? this::report : this::send);
    }

    /**
     * The client sent a change without waiting for the rejection of its order, whose ClOrdID the account had used in
     * another session. So the change has reached the order of that session.
     */
    private void changedForeignOrder(@Nullable PendingRequest request) {
        if (request != null) {
            reject(
                    request,
                    Problem.of(
                            ErrorCode.DUPLICATE_CLIENT_ORDER_ID,
                            "Another session of the account has an order with this OrigClOrdID(41). That order was"
                                    + " changed"));
        }
    }

    /** Gives an order the ClOrdID of a request, and returns the previous one. */
    private String rename(SessionOrder order, @Nullable PendingRequest request) {
        if (request == null) {
            return "";
        }
        String original = order.clientId;
        orders.rename(order, request.clientId());
        order.echoed = order.echoed.with(request.echoed());
        return original;
    }

    private @Nullable SessionOrder find(int account, long id) {
        SessionOrder order = dropCopy ? fromModel.findReadable(account, id) : orders.find(id);
        if (order != null) {
            order.countIn(tickDivisor(order.identity.instrument()));
        }
        return order;
    }

    /** The divisor of the present output. A session that catches up is behind the model. */
    private int tickDivisor(int instrument) {
        return client.model().instrument(instrument).orElseThrow().ticks().divisorAt(applied);
    }

    /** The exchange skips a request whose number was used before. That happens if the database has lost entries. */
    private @Nullable PendingRequest answer(long correlationId) {
        return orders.requests.answer(
                correlationId, skipped -> reject(skipped, Problem.of(ErrorCode.EXCHANGE_UNAVAILABLE)));
    }

    private void report(FixBody report) {
        String execId = applied == reported
                ? client.nextExecId()
                : String.valueOf(timelines.current().idOf(applied));
        send(report.put(ExecID.FIELD, execId).put(CopyMsgIndicator.FIELD, dropCopy ? "Y" : ""));
    }

    private void send(FixBody message) {
        if (applied > silentUntil) {
            if (reported == applied) {
                client.holdReports();
            }
            reported = applied;
            client.sendDerived(
                    client.usesMicros()
                            ? message.putMicros(TransactTime.FIELD, timeMicros)
                            : message.putTime(TransactTime.FIELD, timeMicros / 1_000),
                    applied);
        }
    }
}
