package dev.bourse.exchange.core.output;

import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.order.MutableOptions;
import dev.bourse.exchange.protocol.CancelTimerSetEncoder;
import dev.bourse.exchange.protocol.FillPreviewedEncoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.OrderOptionsSetEncoder;
import dev.bourse.exchange.protocol.OrderPreviewedEncoder;

/** Writes the outputs about options of orders, dry runs and cancel timers. Not thread-safe. */
public final class OptionOutputs {
    private final OutputNumbering numbering;
    private final OrderOptionsSetEncoder orderOptionsSet = new OrderOptionsSetEncoder();
    private final FillPreviewedEncoder fillPreviewed = new FillPreviewedEncoder();
    private final OrderPreviewedEncoder orderPreviewed = new OrderPreviewedEncoder();
    private final CancelTimerSetEncoder cancelTimerSet = new CancelTimerSetEncoder();

    public OptionOutputs(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    public void optionsSet(long orderId, MutableOptions options, boolean suspended) {
        orderOptionsSet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .orderId(orderId)
                .suspended(suspended ? Flag.YES : Flag.NO);
        options.write(orderOptionsSet);
        numbering.send(OrderOptionsSetEncoder.BLOCK_LENGTH);
    }

    public void fillPreviewed(long price, long quantity) {
        fillPreviewed
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .price(price)
                .quantity(quantity);
        numbering.send(FillPreviewedEncoder.BLOCK_LENGTH);
    }

    /** Starts the result of a dry run. Set its fields, and then call {@link #sendPreview}. */
    public OrderPreviewedEncoder preview() {
        return orderPreviewed
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId);
    }

    public void sendPreview() {
        numbering.send(OrderPreviewedEncoder.BLOCK_LENGTH);
    }

    public void timerSet(int accountId, long connectionId, long cancelTime) {
        cancelTimerSet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .connectionId(connectionId)
                .cancelTime(cancelTime)
                .accountId(accountId);
        numbering.send(CancelTimerSetEncoder.BLOCK_LENGTH);
    }
}
