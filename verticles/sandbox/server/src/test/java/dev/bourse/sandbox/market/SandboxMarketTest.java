package dev.bourse.sandbox.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.sandbox.market.MarketBlueprint.Counterparties;
import dev.bourse.sandbox.scenario.SandboxScenario;
import dev.bourse.simulator.crowd.DayShape;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SandboxMarketTest {

    private static final long START = DayShape.micros(Instant.parse("2025-01-06T20:58:00Z"));
    private static final int ALICE = 1;
    private static final String ACME = "instruments: [{symbol: ACME, price: 100, bands: true}]\n";

    private final AtomicLong wallNanos = new AtomicLong();
    private final List<SandboxMarket> markets = new ArrayList<>();

    @AfterEach
    void close() {
        markets.forEach(SandboxMarket::close);
    }

    @Test
    void theStepsInWhichTimePassesChangeNoByte() {
        SandboxMarket whole = start(ACME, new Counterparties.OfCrowd());
        SandboxMarket pieces = start(ACME, new Counterparties.OfCrowd());

        whole.step(Duration.ofSeconds(70)).await();
        IntStream.range(0, 10).forEach(_ -> pieces.step(Duration.ofSeconds(7)).await());

        assertThat(checksum(pieces)).isEqualTo(checksum(whole));
    }

    @Test
    void aSeedGivesTheSameOrdersAtAnyTimeOfAnyDay() {
        start(ACME, new Counterparties.OfCrowd());
        start(ACME, new Counterparties.OfCrowd(), MarketInputLog.fresh(7, START + 1_234_567_890_123L));
        markets.forEach(market -> market.step(Duration.ofMinutes(10)).await());

        Function<DrivenMarket, List<Long>> outcome = core -> List.of(
                core.lastOutput(), core.view().book(core.instrument("ACME")).lastPrice());
        assertThat(markets.getLast().call(outcome).await())
                .isEqualTo(markets.getFirst().call(outcome).await());
    }

    @Test
    void aSavedMarketHasTheSamePastAndTheSameFuture() {
        SandboxMarket first = start(ACME, new Counterparties.OfCrowd());
        buy(first, 9_900);
        first.call(market -> market.send(market.writer().setCancelTimer(0, ALICE, 0, 1_000_000)))
                .await();
        first.step(Duration.ofSeconds(3)).await();
        first.news("ACME", "ACME warns", Optional.of(new BigDecimal("-3"))).await();
        first.setBalance(ALICE, "USD", BigDecimal.TEN).await();
        first.halt("ACME", Optional.of(Duration.ofSeconds(10))).await();
        first.step(Duration.ofSeconds(3)).await();

        SandboxMarket second =
                start(ACME, new Counterparties.OfCrowd(), first.save().await());
        SandboxMarket third =
                start(ACME, new Counterparties.OfCrowd(), second.save().await());
        markets.forEach(market -> market.step(Duration.ofMinutes(1)).await());

        assertThat(checksum(third)).isEqualTo(checksum(second)).isEqualTo(checksum(first));
        assertThat(phase(third)).isEqualTo(Phase.CONTINUOUS);
    }

    @Test
    void timeFollowsTheWallClockByTheSpeedUnlessItIsPaused() {
        SandboxMarket market = start(ACME, new Counterparties.Absent());
        market.speed(BigDecimal.TEN).await();
        wallNanos.addAndGet(1_000_000_000);
        market.resume().await();
        wallNanos.addAndGet(2_000_000_000);
        market.pause().await();

        assertThat(market.now()).isEqualTo(START + 20_000_000);
    }

    @Test
    void aCancelTimerCountsTheWallClock() {
        SandboxMarket market = start(ACME, new Counterparties.Absent());
        buy(market, 9_900);
        market.call(core -> core.send(core.writer().setCancelTimer(0, ALICE, 0, 5_000_000)))
                .await();

        market.step(Duration.ofDays(3)).await();
        assertThat(openOrders(market)).isOne();

        wallNanos.addAndGet(5_000_000_000L);
        assertThat(openOrders(market)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJumpFillsTheOrdersInItsWayAndStartsNoAuction(boolean crowd) {
        SandboxMarket market = start(ACME, crowd ? new Counterparties.OfCrowd() : new Counterparties.Absent());
        market.setBalance(ALICE, "USD", new BigDecimal(100_000)).await();
        IntStream.range(0, crowd ? 1 : Bounds.DEFAULT.maxTrades() + 1).forEach(_ -> buy(market, 9_000));
        buy(market, 5_000);

        market.jump("ACME", new BigDecimal("-30")).await();
        market.step(Duration.ofSeconds(10)).await();

        assertThat(openOrders(market)).isOne();
        assertThat(market.call(core -> core.view().book(core.instrument("ACME")).lastPrice())
                        .await())
                .isBetween(6_900L, 7_100L);
        assertThat(phase(market)).isEqualTo(Phase.CONTINUOUS);
    }

    @Test
    void theCloseAndTheOpenIncludeTheirAuctions() {
        SandboxMarket market = start(ACME + "calendar: us-equities", new Counterparties.OfCrowd());

        market.goToClose().await();
        assertThat(phase(market)).isEqualTo(Phase.CLOSED);

        market.goToOpen().await();
        assertThat(phase(market)).isEqualTo(Phase.CONTINUOUS);
        assertThat(Instant.ofEpochMilli(market.now() / 1_000))
                .isBetween("2025-01-07T14:30:00Z", "2025-01-07T14:31:00Z");
    }

    @Test
    void oldOutputsAreDroppedAndALateReaderGetsTheState() {
        SandboxMarket market = start(ACME, new Counterparties.OfCrowd());
        market.step(Duration.ofHours(2)).await();

        assertThatThrownBy(() -> checksum(market)).isInstanceOf(OutputsPurgedException.class);
        assertThat(market.exchangeState().number())
                .isEqualTo(market.call(DrivenMarket::lastOutput).await());
    }

    @Test
    void aBalanceInAnUnknownAssetStopsTheStart() {
        assertThatThrownBy(
                        () -> start(ACME + "traders: [{name: carol, balances: {EUR: 1}}]", new Counterparties.Absent()))
                .hasMessage("the balance of carol in EUR: The asset 'EUR' does not exist");
    }

    private SandboxMarket start(String scenario, Counterparties counterparties) {
        return start(scenario, counterparties, MarketInputLog.fresh(7, START));
    }

    private SandboxMarket start(String scenario, Counterparties counterparties, MarketInputLog inputLog) {
        MarketBlueprint blueprint =
                new MarketBlueprint(SandboxScenario.parse("s.yaml", scenario), counterparties, () -> "key");
        SandboxMarket market = new SandboxMarket(blueprint, inputLog, wallNanos::get);
        markets.add(market);
        market.begin(new MarketPace(true, BigDecimal.ONE), _ -> Future.succeededFuture())
                .await();
        return market;
    }

    private static void buy(SandboxMarket market, long price) {
        market.call(core -> {
                    core.writer()
                            .place(0, ALICE, core.instrument("ACME"))
                            .price(price)
                            .quantity(1);
                    core.execute(CommandWriter.PLACE);
                    return true;
                })
                .await();
    }

    private static long openOrders(SandboxMarket market) {
        return market.call(core -> core.view().openOrders(ALICE)).await();
    }

    private static Phase phase(SandboxMarket market) {
        return market.call(core -> core.phase(core.instrument("ACME"))).await();
    }

    private static long checksum(SandboxMarket market) {
        CRC32 sum = new CRC32();
        market.observe((number, buffer, offset, length) -> sum.update(buffer.byteArray(), offset, length))
                .await();
        return sum.getValue();
    }
}
