package dev.bourse.exchange.core.output;

import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.order.MutableOptions;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.OrderOptionsSetEncoder;
import dev.bourse.exchange.protocol.OrderPreviewedEncoder;

/** Writes the outputs about options of orders, dry runs and cancel timers. Not thread-safe. */
public final class OptionOutputs {
    private final OutputNumbering numbering;

    public OptionOutputs(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    public void optionsSet(long orderId, MutableOptions options, boolean suspended) {
        OrderOptionsSetEncoder orderOptionsSet =
                numbering.begin().orderOptionsSet().orderId(orderId).suspended(suspended ? Flag.YES : Flag.NO);
        options.write(orderOptionsSet);
        numbering.send(orderOptionsSet);
    }

    public void fillPreviewed(long price, long quantity) {
        numbering.send(numbering.begin().fillPreviewed().price(price).quantity(quantity));
    }

    /** Starts the result of a dry run. Set its fields, and pass it to {@link #send}. */
    public OrderPreviewedEncoder preview() {
        return numbering.begin().orderPreviewed();
    }

    public void send(OrderPreviewedEncoder preview) {
        numbering.send(preview);
    }

    public void timerSet(int accountId, long connectionId, long cancelTime) {
        numbering.send(numbering
                .begin()
                .cancelTimerSet()
                .connectionId(connectionId)
                .cancelTime(cancelTime)
                .accountId(accountId));
    }
}
