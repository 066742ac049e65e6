package dev.bourse.marketdata.multicast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.client.ExchangeAnswer;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.output.ReconnectingOutputs;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.SequencerNode;
import dev.bourse.exchange.simulation.SimulatedSession;
import dev.bourse.marketdata.feed.FeedListener;
import dev.bourse.marketdata.feed.ReceivedInstrument;
import dev.bourse.marketdata.market.BookText;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.platform.process.FreePorts;
import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Market data of a real exchange node. Commands go through its journal, and outputs are read from its archive. Books
 * are sent by multicast to a receiver that loses 1 % of the datagrams.
 */
class ExchangeMulticastIT {
    private static final int COMMANDS = 4_000;
    private static final int INSTRUMENTS = 4;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    @TempDir
    private Path folder = Path.of("");

    private final ExchangeCore twin = new ExchangeCore(64);
    private final long end = System.nanoTime() + TIMEOUT_NANOS;

    private static final class Ignored implements AnswerListener {
        @Override
        public void onAnswer(long correlationId, ExchangeAnswer answer) {}

        @Override
        public void onUnknown(long correlationId, String why) {}
    }

    private static ExchangeConnection connect(SequencerNode node) {
        return node.connect(Duration.ofMinutes(1), failure -> {});
    }

    private void until(BooleanSupplier reached, Runnable work) {
        while (!reached.getAsBoolean() && System.nanoTime() < end) {
            work.run();
            Thread.yield();
        }
    }

    @Test
    @DisplayName("the received books equal those of the running exchange, although 1 % of datagrams are lost")
    void books() {
        int port = FreePorts.firstOf(10);
        MulticastChannels channels =
                new MulticastChannels("224.20.30.43:" + (port + 8), "localhost:" + (port + 9), "localhost");
        DatagramLoss loss = new DatagramLoss(0.01);
        try (SequencerNode node = SequencerNode.start(
                        NodeOptions.local(folder, 0, 1, port).withSyncLevel(0), why -> {});
                ReconnectingOutputs outputs = new ReconnectingOutputs(ConnectedOutputs.over(() -> connect(node)), 1);
                ExchangeConnection connection = connect(node);
                ExchangeClient client =
                        ExchangeClient.start(connection.aeron(), connection.client(), 1 << 20, new Ignored());
                MediaDriver near = DatagramLoss.NONE.driver();
                MediaDriver far = loss.driver();
                Aeron sending = Aeron.connect(new Aeron.Context().aeronDirectoryName(near.aeronDirectoryName()));
                Aeron receiving = Aeron.connect(new Aeron.Context().aeronDirectoryName(far.aeronDirectoryName()));
                MulticastSender sender = new MulticastSender(sending, MulticastIT.options(channels));
                MulticastReceiver receiver =
                        new MulticastReceiver(receiving, List.of(channels), 0, new FeedListener() {})) {
            MarketModel market = new MarketModel(MarketLimits.DEFAULTS, sender.listener());
            sender.follow(market);
            Runnable turn = () -> {
                outputs.poll((number, buffer, offset, length) -> market.onOutput(buffer, offset, length));
                sender.work(System.nanoTime());
                receiver.poll(System.nanoTime());
            };
            send(client, turn, () -> receiver.feed().gaps() > 0);
            until(() -> market.number() == 1 + twin.outputNumber() && isComplete(receiver, sender), turn);

            assertThat(node.ended()).isNull();
            assertThat(market.number()).isEqualTo(1 + twin.outputNumber());
            for (InstrumentMarket instrument : market.instruments()) {
                assertThat(BookText.of(instrument.book()))
                        .isEqualTo(BookText.ofCore(
                                twin.view(), instrument.definition().id()))
                        .isNotEmpty();
            }
            assertThat(receiver.feed().number()).isEqualTo(sender.publisher().lastNumber(0));
            assertThat(receiver.feed().instruments()).hasSize(INSTRUMENTS);
            for (ReceivedInstrument instrument : receiver.feed().instruments().values()) {
                assertThat(BookText.of(instrument.book()))
                        .isEqualTo(BookText.ofCore(
                                twin.view(), instrument.definition().id()));
            }
            assertThat(loss.dropped()).isPositive();
            assertThat(receiver.feed().gaps()).isPositive();
        }
    }

    /** Sends commands until there are enough and the receiver has missed an event. */
    private void send(ExchangeClient client, Runnable turn, BooleanSupplier hasGap) {
        SimulatedSession session = new SimulatedSession(new SimulatedSession.Settings(3, INSTRUMENTS, 20, 200, false));
        int sent = 0;
        while (sent < COMMANDS || (!hasGap.getAsBoolean() && System.nanoTime() < end)) {
            sent += session.isSettingUp() ? 0 : 1;
            int length = session.next();
            twin.apply(session.buffer(), 0, length, twin.commandNumber(), session);
            until(() -> client.send(session.buffer(), 0, length), turn);
            turn.run();
        }
    }

    private static boolean isComplete(MulticastReceiver receiver, MulticastSender sender) {
        return receiver.feed().isComplete()
                && receiver.feed().instruments().size() == INSTRUMENTS
                && receiver.feed().number() == sender.publisher().lastNumber(0);
    }
}
