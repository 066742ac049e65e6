package dev.bourse.marketdata.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.marketdata.market.BookText;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.market.RandomMarket;
import dev.bourse.marketdata.protocol.MessageHeaderEncoder;
import dev.bourse.marketdata.protocol.RetransmitRequestEncoder;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

class FeedPropertyTest {
    private static final int COMMANDS = Boolean.getBoolean("bourse.all") ? 4_000 : 2_000;
    private static final long STEP_NANOS = 30_000_000;

    /** A publisher and a receiver, connected by a link that loses some of the messages. */
    private static final class Link {
        final RandomMarket randomMarket;
        final SplittableRandom random;
        final int lossPerMille;
        final FeedPublisher publisher;
        final MarketModel market;
        final FeedReceiver receiver;
        final UnsafeBuffer requestBuffer = new UnsafeBuffer(new byte[64]);

        boolean disconnected;
        boolean requestsLost;
        long now;
        long dropped;

        Link(long seed, int kept, int lossPerMille) {
            randomMarket = new RandomMarket(seed);
            random = new SplittableRandom(seed);
            this.lossPerMille = lossPerMille;
            publisher = new FeedPublisher(
                    new FeedSectors(List.of()),
                    new FeedPublisher.Retransmission(kept, 20_000),
                    sector -> new FeedPublisher.SectorStreams(this::deliver, this::deliver, this::deliver));
            market = new MarketModel(MarketLimits.DEFAULTS, publisher.listener());
            publisher.follow(market);
            receiver = new FeedReceiver(1, 1 << 14, new FeedListener() {}, this::request);
        }

        boolean deliver(DirectBuffer buffer, int offset, int length) {
            if (disconnected || random.nextInt(1000) < lossPerMille) {
                dropped++;
            } else {
                receiver.onMessage(0, buffer, offset, length);
            }
            return true;
        }

        void request(int line, long after, long until) {
            new RetransmitRequestEncoder()
                    .wrapAndApplyHeader(requestBuffer, 0, new MessageHeaderEncoder())
                    .after(after)
                    .until(until);
            if (!requestsLost) {
                publisher.onRequest("receiver", now, requestBuffer, 0, requestBuffer.capacity());
            }
        }

        void step(int commands) {
            randomMarket.next(commands, market::onOutput);
            settle();
        }

        void settle() {
            now += STEP_NANOS;
            publisher.work(now, 200);
            receiver.work(now);
        }

        void settleUntilComplete() {
            for (int i = 0;
                    i < 2_000 && !(receiver.isComplete() && receiver.number() == publisher.lastNumber(0));
                    i++) {
                settle();
            }
        }

        void compare() {
            assertThat(receiver.number()).isEqualTo(publisher.lastNumber(0));
            assertThat(receiver.instruments()).hasSize(RandomMarket.INSTRUMENTS);
            for (InstrumentMarket instrument : market.instruments()) {
                int id = instrument.definition().id();
                ReceivedInstrument received =
                        Objects.requireNonNull(receiver.instruments().get(id));
                assertThat(received.isComplete()).isTrue();
                assertThat(received.phase()).isEqualTo(instrument.phase());
                // The feed has the present divisor, but neither the earlier ones nor the tick table.
                InstrumentDefinition sent = instrument.definition();
                assertThat(received.definition().tickSize()).isEqualTo(sent.tickSize());
                assertThat(received.definition().withTicks(sent.ticks(), sent.grid()))
                        .isEqualTo(sent);
                assertThat(BookText.of(received.book())).isEqualTo(BookText.ofCore(randomMarket.core.view(), id));
            }
        }
    }

    @Property(tries = 15)
    @Label("with 1 % message loss, the received books equal the core's at the same event number")
    void onePercent(@ForAll long seed) {
        Link link = new Link(seed, 1 << 14, 10);
        int compared = 0;
        for (int i = 0; i < COMMANDS; i += 4) {
            link.step(4);
            if (i == COMMANDS / 8 * 4) {
                link.randomMarket.refine(link.market::onOutput);
            }
            if (link.receiver.isComplete()
                    && link.receiver.number() == link.publisher.lastNumber(0)
                    && link.receiver.instruments().size() == RandomMarket.INSTRUMENTS) {
                link.compare();
                compared++;
            }
        }
        link.settleUntilComplete();
        link.compare();
        assertThat(compared).isGreaterThan(COMMANDS / 8);
        assertThat(link.dropped).isPositive();
        assertThat(link.receiver.gaps()).isPositive();
        assertThat(link.publisher.requests()).isPositive();
    }

    @Property(tries = 10)
    @Label("a receiver that joins late or misses more events than are kept recovers by snapshots")
    void lateOrDisconnected(@ForAll long seed) {
        Link link = new Link(seed, 256, 10);
        link.disconnected = true;
        link.step(1_000);
        link.disconnected = false;
        for (int i = 0; i < 300; i++) {
            link.step(2);
        }
        link.settleUntilComplete();
        link.compare();
        link.disconnected = true;
        link.randomMarket.refine(link.market::onOutput);
        for (int i = 0; i < 400; i++) {
            link.step(4);
        }
        link.disconnected = false;
        for (int i = 0; i < 300; i++) {
            link.step(2);
        }
        link.settleUntilComplete();
        link.compare();
        assertThat(link.receiver.losses()).isPositive();
        assertThat(link.publisher.rejections()).isPositive();
    }

    @Example
    @Label("if requests are lost, books are discarded after half a second and restored by snapshots")
    void requestsLost() {
        Link link = new Link(7, 1 << 14, 10);
        link.requestsLost = true;
        for (int i = 0; i < 600; i++) {
            link.step(4);
        }
        link.settleUntilComplete();
        link.compare();
        assertThat(link.receiver.losses()).isPositive();
        assertThat(link.publisher.requests()).isZero();
    }

    @Example
    @Label("The heartbeat reveals the loss of the last event")
    void lastEvent() {
        Link link = new Link(11, 1 << 14, 0);
        link.step(500);
        link.settleUntilComplete();
        link.disconnected = true;
        long before = link.publisher.lastNumber(0);
        while (link.publisher.lastNumber(0) == before) {
            link.step(1);
        }
        link.disconnected = false;
        assertThat(link.receiver.number()).isEqualTo(before);
        link.settleUntilComplete();
        link.compare();
        assertThat(link.receiver.gaps()).isEqualTo(1);
        assertThat(link.receiver.losses()).isZero();
    }
}
