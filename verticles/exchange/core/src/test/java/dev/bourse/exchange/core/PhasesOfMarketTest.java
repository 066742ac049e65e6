package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static dev.bourse.exchange.message.CommandWriter.KEEP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.protocol.Phase;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Volatility auctions, halts of the whole market, and delisting. */
class PhasesOfMarketTest {
    private static final int OTHER = 8;
    private static final int CLOSED = 9;

    private final TestExchange exchange = TestExchange.open();

    private dev.bourse.exchange.matching.Phase phase(int instrument) {
        return exchange.core.view().book(instrument).phase();
    }

    /** Trades at a price and returns whether this started an auction. */
    private boolean trade(long price) {
        exchange.send(w -> w.setPriceBands(0, ACME_USD, 500, 0, KEEP));
        exchange.sell(BOB, 1, price);
        exchange.buy(ALICE, 1, price);
        return phase(ACME_USD) == dev.bourse.exchange.matching.Phase.VOLATILITY_AUCTION;
    }

    @Test
    @DisplayName("a trade outside the band starts an auction, which ends by itself after two minutes")
    void aTradeOutsideTheBandStartsAnAuction() {
        trade(100);
        assertThat(trade(106)).isTrue();
        exchange.now += TestExchange.TWO_MINUTES - 1;
        assertThat(exchange.tick()).isEmpty();
        exchange.now++;
        assertThat(exchange.core.view().nextMoment()).isEqualTo(exchange.now);
        List<String> outputs = exchange.tick();
        assertThat(outputs.get(0)).startsWith("Executed").contains("price=106 ");
        assertThat(outputs.get(outputs.size() - 1))
                .isEqualTo("PhaseChanged instrumentId=7 phase=CONTINUOUS byPriceBand=YES");
    }

    @Test
    @DisplayName("repeated price jumps interrupt trading for at most a sixth of the time")
    void interruptionsAreLimited() {
        trade(100);
        int interrupted = 0;
        int seconds = 7_200;
        for (int second = 0; second < seconds; second++) {
            exchange.now += 1_000_000;
            exchange.send(w -> w.cancelAllOfInstrument(0, ACME_USD));
            long price = second % 2 == 0 ? 108 : 100;
            exchange.sell(second % 2 == 0 ? BOB : ALICE, 1, price);
            exchange.buy(second % 2 == 0 ? ALICE : BOB, 1, price);
            interrupted += phase(ACME_USD) == dev.bourse.exchange.matching.Phase.VOLATILITY_AUCTION ? 1 : 0;
        }
        assertThat(interrupted).isBetween(seconds / 6 - 120, seconds / 6 + 120);
    }

    @Test
    @DisplayName("one command halts all instruments, and one resumes each with an auction")
    void marketHalt() {
        for (int instrument : new int[] {OTHER, CLOSED}) {
            exchange.send(w -> w.addInstrument(0, instrument, ACME, USD, "S" + instrument));
        }
        exchange.send(w -> w.changePhase(0, OTHER, Phase.OPENING_AUCTION));

        assertThat(exchange.send(w -> w.setMarketHalt(0, true)))
                .containsExactly(
                        "PhaseChanged instrumentId=7 phase=HALTED byPriceBand=NO",
                        "PhaseChanged instrumentId=8 phase=HALTED byPriceBand=NO",
                        "MarketHaltSet instruments=2 halted=YES wasHalted=NO");
        assertThat(reason(exchange.buy(ALICE, 1, 100))).isEqualTo("PHASE_REFUSES_ORDERS");
        assertThat(reason(exchange.phase(Phase.CONTINUOUS))).isEqualTo("MARKET_HALTED");

        assertThat(exchange.send(w -> w.setMarketHalt(0, false)))
                .containsExactly(
                        "PhaseChanged instrumentId=7 phase=REOPENING_AUCTION byPriceBand=NO",
                        "PhaseChanged instrumentId=8 phase=OPENING_AUCTION byPriceBand=NO",
                        "MarketHaltSet instruments=2 halted=NO wasHalted=YES");
        assertThat(phase(CLOSED)).isEqualTo(dev.bourse.exchange.matching.Phase.CLOSED);
    }

    @Test
    @DisplayName("a delisted instrument has no orders, and its number and symbol cannot be used again")
    void delisting() {
        exchange.buy(ALICE, 1, 100);
        List<String> outputs = exchange.send(w -> w.delistInstrument(0, ACME_USD));
        assertThat(outputs).hasSize(3);
        assertThat(outputs.get(0)).startsWith("OrderCancelled").endsWith("reason=INSTRUMENT");
        assertThat(outputs.get(2))
                .startsWith("InstrumentDelisted instrumentId=7")
                .endsWith("orders=1");
        assertThat(exchange.held(ALICE, USD)).isZero();
        assertThat(exchange.available(ALICE, ACME)).isEqualTo(1_000);
        assertThat(reason(exchange.buy(ALICE, 1, 100))).isEqualTo("INSTRUMENT_DELISTED");
        assertThat(reason(exchange.phase(Phase.CONTINUOUS))).isEqualTo("INSTRUMENT_DELISTED");
        assertThat(reason(exchange.send(w -> w.addInstrument(0, ACME_USD, ACME, USD, "NEW"))))
                .isEqualTo("INSTRUMENT_EXISTS");
        assertThat(reason(exchange.send(w -> w.addInstrument(0, 99, ACME, USD, "ACME/USD"))))
                .isEqualTo("INSTRUMENT_EXISTS");
    }
}
