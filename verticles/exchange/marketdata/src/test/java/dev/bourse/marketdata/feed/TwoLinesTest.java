package dev.bourse.marketdata.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.marketdata.market.BookText;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.market.RandomMarket;
import dev.bourse.marketdata.protocol.MessageHeaderDecoder;
import dev.bourse.marketdata.protocol.MessageHeaderEncoder;
import dev.bourse.marketdata.protocol.RetransmitRequestEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two senders with three sectors, and a receiver of sector 1. Time is virtual. */
class TwoLinesTest {

    private static final FeedSectors SECTORS = new FeedSectors(List.of("first:S1+S2*", "rest:S*"));
    private static final int RATE = 100;

    private final RandomMarket exchange = new RandomMarket(3);
    private final List<String> report = new ArrayList<>();
    private final List<TestSender> senders = new ArrayList<>();
    private final FeedReceiver receiver = new FeedReceiver(
            2,
            1 << 12,
            new MulticastReport(1, report::add),
            (line, after, until) -> senders.get(line).request("receiver", after, until));
    private long now;

    /** Starts from the current state of the exchange. */
    private final class TestSender {
        final FeedPublisher publisher;
        final MarketModel market;
        LongPredicate loses = number -> false;

        TestSender(int line, FeedSectors sectors) {
            publisher = new FeedPublisher(sectors, new FeedPublisher.Retransmission(1 << 12, RATE), sector -> {
                MessageStream stream = (buffer, offset, length) -> {
                    if (sector == 1 && !loses.test(buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH))) {
                        receiver.onMessage(line, buffer, offset, length);
                    }
                    return true;
                };
                return new FeedPublisher.SectorStreams(stream, stream, stream);
            });
            market = new MarketModel(MarketLimits.DEFAULTS, publisher.listener());
            market.seed(exchange.core.view().exchangeState());
            publisher.follow(market);
        }

        void request(String from, long after, long until) {
            UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
            new RetransmitRequestEncoder()
                    .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .after(after)
                    .until(until)
                    .sector(1);
            publisher.onRequest(from, now, buffer, 0, buffer.capacity());
        }
    }

    @BeforeEach
    void joinWithInterleavedSnapshots() {
        exchange.next(500, (buffer, offset, length) -> {});
        senders.add(new TestSender(0, SECTORS));
        senders.add(new TestSender(1, SECTORS));
        run(200, 1);
    }

    @Test
    void eachLineFillsTheGapsOfTheOtherWithoutARequest() {
        senders.get(0).loses = number -> number % 3 == 0;
        senders.get(1).loses = number -> number % 3 == 1;

        run(1_000, 2);

        assertBooksAreRightAndWereNeverLost();
        assertThat(receiver.gaps()).isZero();
        assertThat(receiver.lines()).allMatch(line -> line.first() > 0 && line.gaps() > 0);
    }

    @Test
    void theSendersCanFailAndRestartInTurn() {
        for (int round = 0; round < 20; round++) {
            int line = round % 2;
            senders.get(line).loses = number -> true;
            run(50, 1);
            senders.set(line, new TestSender(line, SECTORS));

            assertBooksAreRightAndWereNeverLost();
        }
    }

    @Test
    void aGapOfBothLinesIsReportedAndFilledByTheSenderThatLives() {
        long before = receiver.number();
        senders.forEach(sender -> sender.loses = number -> true);
        run(100, 1);
        senders.get(1).loses = number -> false;

        assertBooksAreRightAndWereNeverLost();
        String range = (before + 1) + " to " + receiver.number();
        assertThat(report)
                .containsExactly(
                        "sector 1: line B skipped " + range,
                        "sector 1: gap " + range + ", requested",
                        "sector 1: gap " + range + " filled");
    }

    @Test
    void aNewTimelineDropsAllBooksAndSilencesTheLineOfTheOldOne() {
        senders.forEach(sender -> sender.publisher.timeline(1));
        run(10, 1);
        assertThat(receiver.losses()).isZero();

        senders.get(0).publisher.timeline(2);
        run(1, 0);
        assertThat(receiver.losses()).isOne();
        assertThat(receiver.isComplete()).isFalse();
        long ofOldLine = receiver.lines().get(1).first();
        senders.get(0).loses = number -> number % 3 == 0;
        run(50, 1);
        assertThat(receiver.lines().get(1).first()).isEqualTo(ofOldLine);

        senders.get(0).loses = number -> false;
        senders.get(1).publisher.timeline(2);
        run(500, 10);
        assertThat(receiver.isComplete()).isTrue();
    }

    @Test
    void aGreedyReceiverUsesUpOnlyItsOwnRetransmissions() {
        long before = receiver.number();
        run(1_000, 2);
        TestSender sender = senders.get(0);

        for (int i = 0; i < 10; i++) {
            sender.request("greedy", before, Long.MAX_VALUE);
        }
        sender.request("modest", before, Long.MAX_VALUE);
        now += TimeUnit.MINUTES.toNanos(1);
        sender.request("greedy", before, Long.MAX_VALUE);

        assertThat(sender.publisher.limited()).isEqualTo(9);
    }

    @Test
    void theSummaryNamesASilentLine() {
        MulticastReport summary = new MulticastReport(1, report::add);
        summary.summarise(receiver);
        senders.get(0).loses = number -> true;
        run(1, 0);

        summary.summarise(receiver);

        assertThat(report.getLast()).endsWith("books 2/2, gaps 0, lost 0 | A silent | B first 0, gaps 0");
    }

    @Test
    void sendersWithDifferentSectorsStopTheReceiver() {
        senders.set(1, new TestSender(1, new FeedSectors(List.of("first:S1"))));

        assertThatThrownBy(() -> run(1, 0)).hasMessageContaining("different sectors");
    }

    private void run(int steps, int commands) {
        for (int step = 0; step < steps; step++) {
            exchange.next(
                    commands,
                    (buffer, offset, length) ->
                            senders.forEach(sender -> sender.market.onOutput(buffer, offset, length)));
            now += TimeUnit.MILLISECONDS.toNanos(10);
            for (TestSender sender : senders) {
                sender.publisher.work(now, 3);
                receiver.work(now);
            }
        }
    }

    private void assertBooksAreRightAndWereNeverLost() {
        run(200, 0);
        assertThat(receiver.losses()).isZero();
        assertThat(receiver.isComplete()).isTrue();
        assertThat(receiver.instruments()).containsOnlyKeys(1, 2);
        receiver.instruments()
                .forEach((id, instrument) -> assertThat(BookText.of(instrument.book()))
                        .isEqualTo(BookText.ofCore(exchange.core.view(), id)));
    }
}
