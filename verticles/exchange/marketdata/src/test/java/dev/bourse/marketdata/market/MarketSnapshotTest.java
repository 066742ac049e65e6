package dev.bourse.marketdata.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import dev.bourse.market.bar.Period;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;

class MarketSnapshotTest {
    private static final int COMMANDS = 2_000;
    /** Small limits, so that history is overwritten often. */
    private static final MarketLimits LIMITS =
            new MarketLimits(Map.of(Period.SECOND, 5, Period.MINUTE, 3), 20, 10, 10, MarketLimits.DEFAULTS.calendar());

    private static final MarketListener NO_LISTENER = new MarketListener() {};

    @Property(tries = 20)
    @Label("a snapshot and the outputs after it give exactly the same market as all outputs")
    void restoresASnapshot(@ForAll long seed) {
        RandomMarket randomMarket = new RandomMarket(seed);
        MarketModel all = market();
        randomMarket.next(COMMANDS, all::onOutput);
        randomMarket.refine(all::onOutput);
        MarketModel loaded = load(save(all));
        assertThat(save(loaded)).isEqualTo(save(all));

        MarketModel continued = load(save(all));
        randomMarket.next(COMMANDS, (buffer, offset, length) -> {
            all.onOutput(buffer, offset, length);
            continued.onOutput(buffer, offset, length);
        });

        assertThat(save(continued)).isEqualTo(save(all));

        for (int i = 0; i < all.instruments().size(); i++) {
            InstrumentMarket mine = continued.instruments().get(i);
            InstrumentMarket other = all.instruments().get(i);
            assertThat(BookText.of(mine.book()))
                    .isEqualTo(BookText.ofCore(
                            randomMarket.core.view(), mine.definition().id()));
            assertThat(mine.day().copy()).isEqualTo(other.day().copy());
            assertThat(mine.profile().copy()).isEqualTo(other.profile().copy());
            assertThat(mine.trades().between(0, Long.MAX_VALUE, 100))
                    .isEqualTo(other.trades().between(0, Long.MAX_VALUE, 100));
            for (Period period : Period.values()) {
                assertThat(mine.candles().ring(period).between(0, Long.MAX_VALUE))
                        .isEqualTo(other.candles().ring(period).between(0, Long.MAX_VALUE));
            }
        }
    }

    @Property(tries = 20)
    @Label("a market that starts from the exchange's state has its books and indicative prices")
    void startsFromTheState(@ForAll long seed) {
        RandomMarket randomMarket = new RandomMarket(seed);
        MarketModel all = market();
        randomMarket.next(COMMANDS, all::onOutput);
        randomMarket.refine(all::onOutput);
        long at = randomMarket.core.outputNumber();
        long time = randomMarket.core.timestamp();
        MarketModel seeded = market();
        seeded.seed(randomMarket.core.view().exchangeState());
        assertThat(seeded.since()).isEqualTo(at);
        compare(seeded, all, randomMarket);
        randomMarket.next(COMMANDS, (buffer, offset, length) -> {
            all.onOutput(buffer, offset, length);
            seeded.onOutput(buffer, offset, length);
        });

        compare(seeded, all, randomMarket);
        assertThat(all.instruments())
                .anyMatch(each -> each.splits().size() > 1)
                .anyMatch(each -> each.symbols().size() > 1);
        assertThat(seeded.completeSince()).isEqualTo(time);
    }

    private static void compare(MarketModel seeded, MarketModel all, RandomMarket randomMarket) {
        assertThat(seeded.number()).isEqualTo(all.number());
        for (int i = 0; i < all.instruments().size(); i++) {
            InstrumentMarket mine = seeded.instruments().get(i);
            InstrumentMarket other = all.instruments().get(i);
            assertThat(mine.definition()).isEqualTo(other.definition());
            assertThat(mine.symbols()).isEqualTo(other.symbols());
            assertThat(mine.splits()).isEqualTo(other.splits());
            assertThat(mine.phase()).isEqualTo(other.phase());
            assertThat(mine.day().copy().last()).isEqualTo(other.day().copy().last());
            assertThat(BookText.of(mine.book()))
                    .isEqualTo(BookText.ofCore(
                            randomMarket.core.view(), mine.definition().id()));
            assertThat(List.of(mine.auction().price, mine.auction().volume, mine.auction().surplus))
                    .isEqualTo(List.of(other.auction().price, other.auction().volume, other.auction().surplus));
        }
    }

    private static MarketModel market() {
        return new MarketModel(LIMITS, NO_LISTENER);
    }

    private static byte[] save(MarketModel market) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SnapshotWriter out = new SnapshotWriter((block, length) -> bytes.write(block, 0, length));
        market.transfer(out);
        out.finish();
        return bytes.toByteArray();
    }

    private static MarketModel load(byte[] bytes) {
        ByteArrayInputStream in = new ByteArrayInputStream(bytes);
        SnapshotReader reader = new SnapshotReader((into, length) -> in.readNBytes(into, 0, length));
        MarketModel market = market();
        market.transfer(reader);
        reader.finish();
        return market;
    }
}
