package dev.bourse.marketdata.multicast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.marketdata.feed.FeedListener;
import dev.bourse.marketdata.feed.FeedPublisher;
import dev.bourse.marketdata.feed.FeedSectors;
import dev.bourse.marketdata.feed.ReceivedInstrument;
import dev.bourse.marketdata.market.BookText;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.market.RandomMarket;
import dev.bourse.platform.process.FreePorts;
import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The feed over real UDP multicast on the loopback interface, between two media drivers. The receiver's driver loses
 * datagrams.
 */
class MulticastIT {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int COMMANDS = 5_000;
    private static final int SECTOR = 1;

    private static Aeron client(MediaDriver driver) {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }

    static MulticastOptions options(MulticastChannels channels, String... sectors) {
        return new MulticastOptions(
                channels, new FeedSectors(List.of(sectors)), new FeedPublisher.Retransmission(1 << 14, 20_000), 20_000);
    }

    @Test
    @DisplayName("the books of a sector equal the core's, although datagrams are lost and one of two senders ends")
    void books() {
        int port = FreePorts.firstOf(4);
        MulticastChannels lineA = new MulticastChannels("224.20.32.41:" + port, "localhost:" + (port + 1), "localhost");
        MulticastChannels lineB =
                new MulticastChannels("224.20.33.41:" + (port + 2), "localhost:" + (port + 3), "localhost");
        RandomMarket randomMarket = new RandomMarket(17);
        try (MediaDriver near = DatagramLoss.NONE.driver();
                MediaDriver far = new DatagramLoss(0.01).driver();
                Aeron sending = client(near);
                Aeron receiving = client(far);
                MulticastSender second = new MulticastSender(sending, options(lineB, "some:S1+S3"));
                MulticastReceiver receiver =
                        new MulticastReceiver(receiving, List.of(lineA, lineB), SECTOR, new FeedListener() {})) {
            MarketModel ofSecond = follow(second);
            try (MulticastSender first = new MulticastSender(sending, options(lineA, "some:S1+S3"))) {
                MarketModel ofFirst = follow(first);
                for (int i = 0; i < COMMANDS; i += 20) {
                    randomMarket.next(20, (buffer, offset, length) -> {
                        ofFirst.onOutput(buffer, offset, length);
                        ofSecond.onOutput(buffer, offset, length);
                    });
                    turn(first, receiver);
                    turn(second, receiver);
                }
                settle(first, receiver, randomMarket);
            }
            for (int i = 0; i < COMMANDS; i += 20) {
                randomMarket.next(20, ofSecond::onOutput);
                turn(second, receiver);
            }
            settle(second, receiver, randomMarket);
        }
    }

    private static MarketModel follow(MulticastSender sender) {
        MarketModel market = new MarketModel(MarketLimits.DEFAULTS, sender.listener());
        sender.follow(market);
        return market;
    }

    private static void turn(MulticastSender sender, MulticastReceiver receiver) {
        sender.work(System.nanoTime());
        receiver.poll(System.nanoTime());
    }

    /** Runs until the receiver has all events, then compares the books. */
    private static void settle(MulticastSender sender, MulticastReceiver receiver, RandomMarket randomMarket) {
        long end = System.nanoTime() + TIMEOUT_NANOS;
        while (System.nanoTime() < end
                && !(receiver.feed().isComplete()
                        && receiver.feed().instruments().size() == 2
                        && receiver.feed().number() == sender.publisher().lastNumber(SECTOR))) {
            turn(sender, receiver);
            Thread.yield();
        }
        assertThat(receiver.feed().number()).isEqualTo(sender.publisher().lastNumber(SECTOR));
        assertThat(receiver.feed().instruments()).containsOnlyKeys(1, 3);
        for (ReceivedInstrument instrument : receiver.feed().instruments().values()) {
            assertThat(instrument.isComplete()).isTrue();
            assertThat(BookText.of(instrument.book()))
                    .isEqualTo(BookText.ofCore(
                            randomMarket.core.view(), instrument.definition().id()));
        }
    }
}
