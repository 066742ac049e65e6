package dev.bourse.exchange.message;

import dev.bourse.exchange.protocol.CancelTimerSetDecoder;
import dev.bourse.exchange.protocol.FillPreviewedDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderPreviewedDecoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsDecoder;
import dev.bourse.exchange.protocol.SetCancelTimerDecoder;
import org.agrona.DirectBuffer;

/** Converts messages about options of orders, dry runs and cancel timers into the text of SBE. Not thread-safe. */
final class OptionsText {
    private final PlaceOrderWithOptionsDecoder placeOrderWithOptions = new PlaceOrderWithOptionsDecoder();
    private final SetCancelTimerDecoder setCancelTimer = new SetCancelTimerDecoder();
    private final OrderOptionsSetDecoder orderOptionsSet = new OrderOptionsSetDecoder();
    private final FillPreviewedDecoder fillPreviewed = new FillPreviewedDecoder();
    private final OrderPreviewedDecoder orderPreviewed = new OrderPreviewedDecoder();
    private final CancelTimerSetDecoder cancelTimerSet = new CancelTimerSetDecoder();

    /** Returns the text of a message, empty if it is about something else. */
    String text(DirectBuffer buffer, int at, MessageHeaderDecoder header) {
        return switch (header.templateId()) {
            case PlaceOrderWithOptionsDecoder.TEMPLATE_ID ->
                placeOrderWithOptions.wrapAndApplyHeader(buffer, at, header).toString();
            case SetCancelTimerDecoder.TEMPLATE_ID ->
                setCancelTimer.wrapAndApplyHeader(buffer, at, header).toString();
            case OrderOptionsSetDecoder.TEMPLATE_ID ->
                orderOptionsSet.wrapAndApplyHeader(buffer, at, header).toString();
            case FillPreviewedDecoder.TEMPLATE_ID ->
                fillPreviewed.wrapAndApplyHeader(buffer, at, header).toString();
            case OrderPreviewedDecoder.TEMPLATE_ID ->
                orderPreviewed.wrapAndApplyHeader(buffer, at, header).toString();
            case CancelTimerSetDecoder.TEMPLATE_ID ->
                cancelTimerSet.wrapAndApplyHeader(buffer, at, header).toString();
            default -> "";
        };
    }
}
