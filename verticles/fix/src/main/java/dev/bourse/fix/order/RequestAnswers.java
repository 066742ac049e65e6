package dev.bourse.fix.order;

import dev.bourse.exchange.protocol.CancelTimerSetDecoder;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.fix.message.FixBody;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.time.Instant;
import java.util.Optional;
import quickfix.field.ExecType;
import quickfix.field.OrdStatus;
import quickfix.field.Text;

/** Writes the answers to requests that have changed no order. */
record RequestAnswers(SessionOrders orders, OrderReports reports) {
    Problem problem(PendingRequest request, RejectedDecoder event) {
        OrderIdentity order = request.order();
        if (request.wasVoided(event)) {
            return Problem.of(
                    ErrorCode.EXCHANGE_UNAVAILABLE,
                    "The request did not reach the exchange in time, and was not executed");
        }
        return order.instrument() == 0
                ? Rejections.problem(event.reason())
                : Rejections.problem(event.reason(), event.allowed(), reports.instrument(order), order.buy());
    }

    /** Empty for a request that the client did not make. */
    Optional<FixBody> rejection(PendingRequest request, Problem problem) {
        return switch (request.kind()) {
            case NEW, DRY_RUN ->
                Optional.of(OrderReports.because(
                        reports.unaccepted(request, ExecType.REJECTED, OrdStatus.REJECTED), problem));
            case REPLACE, CANCEL ->
                Optional.of(OrderReports.cancelReject(
                        request.kind(),
                        request.clientId(),
                        request.originalId(),
                        orders.find(request.order().firstClientId()),
                        problem));
            case MASS_CANCEL ->
                Optional.of(reports.massCancelReject(request.clientId(), OrderReports.scopeOf(request), problem));
            case VOID -> Optional.empty();
        };
    }

    FixBody timerSet(PendingRequest request, CancelTimerSetDecoder event) {
        return reports.massCancelled(request, 0)
                .put(
                        Text.FIELD,
                        event.cancelTime() == 0
                                ? "cancel-after: off"
                                : "cancel-after: " + Instant.ofEpochMilli(event.cancelTime() / 1_000));
    }
}
