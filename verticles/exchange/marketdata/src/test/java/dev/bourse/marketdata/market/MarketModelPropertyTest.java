package dev.bourse.marketdata.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.book.AuctionIndication;
import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.matching.AuctionPrice;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.AuctionUncrossedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import dev.bourse.market.bar.Period;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.Prices;
import dev.bourse.marketdata.candle.CandleRing;
import dev.bourse.marketdata.trade.DayStatistics.Day;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import org.agrona.concurrent.UnsafeBuffer;

class MarketModelPropertyTest {
    private static final int COMMANDS = Boolean.getBoolean("bourse.all") ? 3_000 : 800;
    private static final MarketListener NO_LISTENER = new MarketListener() {};

    @Property(tries = 40)
    @Label("after every command, the rebuilt books equal the core's by order, by level and at the best price")
    void books(@ForAll long seed) {
        RandomMarket randomMarket = new RandomMarket(seed);
        MarketModel market = new MarketModel(MarketLimits.DEFAULTS, NO_LISTENER);
        for (int i = 0; i < COMMANDS; i++) {
            randomMarket.next(market::onOutput);
            if (i == COMMANDS / 2) {
                randomMarket.refine(market::onOutput);
            }
            assertThat(market.number()).isEqualTo(randomMarket.core.outputNumber());
            for (InstrumentMarket instrument : market.instruments()) {
                int id = instrument.definition().id();
                List<String> expected = BookText.ofCore(randomMarket.core.view(), id);
                List<String> rebuilt = BookText.of(instrument.book());
                if (!rebuilt.equals(expected)) {
                    assertThat(rebuilt)
                            .as("instrument %d after output %d", id, market.number())
                            .isEqualTo(expected);
                }
            }
        }
    }

    @Property(tries = 20)
    @Label("the indicative price is the one at which the core would match the collected orders")
    void indication(@ForAll long seed) {
        RandomMarket randomMarket = new RandomMarket(seed);
        MarketModel market = new MarketModel(MarketLimits.DEFAULTS, NO_LISTENER);
        AuctionPrice expected = new AuctionPrice();
        for (int i = 0; i < COMMANDS; i++) {
            randomMarket.next(market::onOutput);
            if (i == COMMANDS / 2) {
                randomMarket.refine(market::onOutput);
            }
            for (InstrumentMarket instrument : market.instruments()) {
                int id = instrument.definition().id();
                AuctionIndication found = instrument.auction();
                if (instrument.phase().collects() && instrument.book().marketQuantity(true) == 0) {
                    randomMarket.core.view().book(id).auction(expected);
                    assertThat(List.of(found.price, found.volume, found.surplus))
                            .isEqualTo(List.of(expected.price, expected.volume, expected.surplus));
                } else if (instrument.phase().collects()
                        && !randomMarket.core.view().hasBacklog()) {
                    assertThat(uncrossCopy(randomMarket.core, id))
                            .containsExactly(Math.max(0, found.price), found.volume);
                }
            }
        }
    }

    /** Returns the price and the volume of an auction that ends now, after its market buys have got their limits. */
    private static List<Long> uncrossCopy(ExchangeCore core, int instrument) {
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        SnapshotWriter writer = new SnapshotWriter((block, length) -> saved.write(block, 0, length));
        core.transfer(writer);
        writer.finish();
        ByteArrayInputStream bytes = new ByteArrayInputStream(saved.toByteArray());
        ExchangeCore copy = new ExchangeCore(64);
        copy.transfer(new SnapshotReader((into, length) -> bytes.readNBytes(into, 0, length)));

        List<Long> result = new ArrayList<>();
        UnsafeBuffer command = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
        int length = new CommandWriter(command).changePhase(0, instrument, Phase.CLOSED);
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        copy.apply(command, 0, length, core.timestamp(), (buffer, offset, size) -> {
            if (header.wrap(buffer, offset).templateId() == AuctionUncrossedDecoder.TEMPLATE_ID) {
                var event = new AuctionUncrossedDecoder().wrapAndApplyHeader(buffer, offset, header);
                result.addAll(List.of(event.price(), event.quantity()));
            }
        });
        return result;
    }

    @Property(tries = 20)
    @Label("candles, trades and statistics exactly equal a simple count of the matches")
    void candles(@ForAll long seed) {
        RandomMarket randomMarket = new RandomMarket(seed).withoutActions();
        MarketModel market = new MarketModel(MarketLimits.DEFAULTS, NO_LISTENER);

        SimpleCount count = new SimpleCount();
        randomMarket.next(COMMANDS, (buffer, offset, length) -> {
            market.onOutput(buffer, offset, length);
            count.onOutput(buffer, offset);
        });
        for (InstrumentMarket instrument : market.instruments()) {
            int id = instrument.definition().id();
            for (Period period : Period.values()) {
                CandleRing ring = instrument.candles().ring(period);
                assertThat(ring.between(0, Long.MAX_VALUE)).isEqualTo(count.candles(id, period));
            }
            Day day = instrument.day().copy();
            assertThat(day.turnover()).isEqualTo(count.turnover(id));
            assertThat(instrument.profile().copy().levels().stream()
                            .map(level -> BigInteger.valueOf(level.price() * level.volume()))
                            .reduce(BigInteger.ZERO, BigInteger::add))
                    .isEqualTo(count.turnover(id));
            assertThat(instrument.trades().count()).isEqualTo(count.all(id).size());
        }
    }

    @Example
    @Label("The random commands cause every event and every phase")
    void coverage() {
        Set<TradingPhase> phases = EnumSet.noneOf(TradingPhase.class);
        Set<String> events = new java.util.TreeSet<>();
        for (long seed = 0; seed < 20; seed++) {
            MarketModel market = new MarketModel(MarketLimits.DEFAULTS, new EventNames(events, phases));
            new RandomMarket(seed).next(COMMANDS, market::onOutput);
        }
        assertThat(phases).containsExactly(TradingPhase.values());
        assertThat(events)
                .containsExactly(
                        "added",
                        "changed",
                        "dayEnded",
                        "deleted",
                        "executed",
                        "executed in auction",
                        "instrument",
                        "phase",
                        "uncrossed");
    }

    /** Counts matches in the simplest way: with lists. */
    private static final class SimpleCount {
        private record Match(int instrument, long time, long price, long quantity) {}

        private final List<Match> matches = new ArrayList<>();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final ExecutedDecoder executed = new ExecutedDecoder();
        private long lastMatch;
        private int firstOfDay;

        void onOutput(org.agrona.DirectBuffer buffer, int offset) {
            header.wrap(buffer, offset);
            if (header.templateId() == dev.bourse.exchange.protocol.DayEndedDecoder.TEMPLATE_ID) {
                firstOfDay = matches.size();
            }
            if (header.templateId() == ExecutedDecoder.TEMPLATE_ID) {
                executed.wrapAndApplyHeader(buffer, offset, header);
                assertThat(executed.liquidity()).isNotEqualTo(Liquidity.NULL_VAL);
                if (executed.matchId() != lastMatch) {
                    lastMatch = executed.matchId();
                    matches.add(new Match(
                            executed.instrumentId(), executed.timestamp(), executed.price(), executed.quantity()));
                }
            }
        }

        List<Match> all(int instrument) {
            return matches.stream().filter(m -> m.instrument == instrument).toList();
        }

        BigInteger turnover(int instrument) {
            return sum(matches.subList(firstOfDay, matches.size()).stream()
                    .filter(m -> m.instrument == instrument)
                    .toList());
        }

        List<Candle> candles(int instrument, Period period) {
            TreeMap<Long, List<Match>> byStart = new TreeMap<>();
            for (Match match : all(instrument)) {
                byStart.computeIfAbsent(
                                period.startOf(MarketLimits.DEFAULTS.calendar(), match.time),
                                start -> new ArrayList<>())
                        .add(match);
            }
            List<Candle> candles = new ArrayList<>();
            byStart.forEach((start, inside) -> candles.add(new Candle(
                    start,
                    new Prices(
                            inside.getFirst().price,
                            inside.stream().mapToLong(Match::price).max().orElseThrow(),
                            inside.stream().mapToLong(Match::price).min().orElseThrow(),
                            inside.getLast().price),
                    inside.stream().mapToLong(Match::quantity).sum(),
                    sum(inside),
                    inside.size())));
            return candles;
        }

        private static BigInteger sum(List<Match> of) {
            return of.stream()
                    .map(m -> BigInteger.valueOf(m.price).multiply(BigInteger.valueOf(m.quantity)))
                    .reduce(BigInteger.ZERO, BigInteger::add);
        }
    }

    private record EventNames(Set<String> events, Set<TradingPhase> phases) implements MarketListener {
        @Override
        public void instrumentAdded(long number, long time, InstrumentDefinition definition) {
            events.add("instrument");
        }

        @Override
        public void phaseChanged(long number, long time, int id, TradingPhase phase, boolean byPriceBand) {
            events.add("phase");
            phases.add(phase);
        }

        @Override
        public void orderAdded(long number, long time, int id, long order, boolean buy, long price, long displayed) {
            events.add("added");
        }

        @Override
        public void orderChanged(long number, long time, int id, long order, long displayed) {
            events.add("changed");
        }

        @Override
        public void orderDeleted(long number, long time, int id, long order) {
            events.add("deleted");
        }

        @Override
        public void orderExecuted(
                long number,
                long time,
                int id,
                long order,
                long match,
                long price,
                long quantity,
                dev.bourse.marketdata.trade.Trade.Aggressor aggressor) {
            events.add("executed");
        }

        @Override
        public void orderAuctioned(
                long number, long time, int id, long order, long match, long price, long quantity, boolean counts) {
            events.add("executed in auction");
        }

        @Override
        public void uncrossed(long number, long time, int id, long price, long quantity) {
            events.add("uncrossed");
        }

        @Override
        public void dayEnded(long number, long time) {
            events.add("dayEnded");
        }
    }
}
