package dev.bourse.exchange.replay;

import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.message.OutputConsumer;
import java.io.PrintWriter;
import org.agrona.DirectBuffer;

/** Prints all outputs, or those of one order. Not thread-safe. */
final class OutputPrinter implements OutputConsumer {
    private final PrintWriter out;
    private final boolean all;
    private final String orderText;
    private final MessageText text = new MessageText();
    private long printed;

    /** @param orderId the order whose outputs are printed, or 0 for none */
    OutputPrinter(PrintWriter out, boolean all, long orderId) {
        this.out = out;
        this.all = all;
        orderText = orderId == 0 ? "" : " orderId=" + orderId + " ";
    }

    /** Returns how many outputs were printed. */
    long printed() {
        return printed;
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        if (!all && orderText.isEmpty()) {
            return;
        }
        String line = text.text(buffer, offset);
        if (all || line.contains(orderText)) {
            out.println(line);
            printed++;
        }
    }
}
