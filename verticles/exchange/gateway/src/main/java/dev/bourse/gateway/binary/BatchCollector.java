package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.BatchDecoder;
import dev.bourse.client.protocol.CancelOrderDecoder;
import dev.bourse.client.protocol.HeartbeatDecoder;
import dev.bourse.client.protocol.PlaceOrderDecoder;
import dev.bourse.client.protocol.ReplaceOrderDecoder;
import dev.bourse.exchange.client.ExchangeClient;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Joins a {@code Batch} and the messages after it to one request. Other messages pass. Not thread-safe. */
final class BatchCollector implements BinaryFraming.FrameListener {

    private static final Set<Integer> PARTS =
            Set.of(PlaceOrderDecoder.TEMPLATE_ID, ReplaceOrderDecoder.TEMPLATE_ID, CancelOrderDecoder.TEMPLATE_ID);

    private final BinaryFraming.FrameListener single;
    private final Consumer<BinaryRequest> listener;
    private final Consumer<String> malformed;
    private @Nullable BinaryRequest batch;
    private int size;

    /** @param malformed must end the connection, because the next messages belong to a wrong batch */
    BatchCollector(BinaryFraming.FrameListener single, Consumer<BinaryRequest> listener, Consumer<String> malformed) {
        this.single = single;
        this.listener = listener;
        this.malformed = malformed;
    }

    @Override
    public void onRequest(int template, DirectBuffer block) {
        BinaryRequest open = batch;
        if (open == null && template == BatchDecoder.TEMPLATE_ID) {
            begin(block);
        } else if (open == null || template == HeartbeatDecoder.TEMPLATE_ID) {
            single.onRequest(template, block);
        } else if (!PARTS.contains(template)) {
            malformed.accept("templateId must be from 3 to 5 in a batch, but is " + template);
        } else {
            open.parts().add(BinaryRequest.copyOf(template, block));
            if (open.parts().size() == size) {
                batch = null;
                listener.accept(open);
            }
        }
    }

    private void begin(DirectBuffer block) {
        size = new BatchDecoder()
                .wrap(block, 0, block.capacity(), BatchDecoder.SCHEMA_VERSION)
                .requests();
        if (size < 1 || size > ExchangeClient.MAX_TOGETHER) {
            malformed.accept("requests must be from 1 to " + ExchangeClient.MAX_TOGETHER + ", but is " + size);
        } else {
            batch = BinaryRequest.copyOf(BatchDecoder.TEMPLATE_ID, block);
        }
    }
}
