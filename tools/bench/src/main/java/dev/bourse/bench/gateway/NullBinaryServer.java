package dev.bourse.bench.gateway;

import dev.bourse.client.protocol.ConfirmedEncoder;
import dev.bourse.client.protocol.MessageHeaderEncoder;
import dev.bourse.client.protocol.OrderAcceptedEncoder;
import dev.bourse.client.protocol.OrderExecutedEncoder;
import dev.bourse.client.protocol.PlaceOrderEncoder;
import dev.bourse.gateway.binary.BinaryFraming;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import java.util.Arrays;
import java.util.concurrent.Executor;
import org.agrona.concurrent.UnsafeBuffer;

/** The sockets and framing of the binary gateway. It answers each order at once with the three messages of a trade. */
final class NullBinaryServer {

    private NullBinaryServer() {}

    /** Starts a server on a free port of the loopback address. */
    static Future<Integer> start(Vertx vertx, Executor journal) {
        Buffer trade = trade();
        return vertx.createNetServer()
                .connectHandler(socket -> {
                    BinaryFraming.FrameListener orders = (template, block) -> {
                        if (template == PlaceOrderEncoder.TEMPLATE_ID) {
                            journal.execute(() -> socket.write(trade));
                        }
                    };
                    BinaryFraming input = new BinaryFraming(orders, fault -> socket.close());
                    socket.exceptionHandler(reset -> socket.close()).handler(bytes -> {
                        input.add(bytes);
                        input.drain();
                    });
                })
                .listen(0, "127.0.0.1")
                .map(NetServer::actualPort);
    }

    private static Buffer trade() {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[512]);
        MessageHeaderEncoder header = new MessageHeaderEncoder();
        int end = new ConfirmedEncoder().wrapAndApplyHeader(bytes, 0, header).limit();
        end = new OrderAcceptedEncoder().wrapAndApplyHeader(bytes, end, header).limit();
        end = new OrderExecutedEncoder().wrapAndApplyHeader(bytes, end, header).limit();
        return Buffer.buffer(Arrays.copyOf(bytes.byteArray(), end));
    }
}
