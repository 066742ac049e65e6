package dev.bourse.exchange.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.core.LedgerModel.Place;
import dev.bourse.exchange.core.LedgerModel.Units;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.state.OutputDecoder;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class CorePropertiesTest {
    private static final int COMMANDS = 4_000;

    @Property(tries = 60)
    @Label("after every command, the balances equal those of an independent ledger and are not negative")
    void balancesEqualAnIndependentLedger(@ForAll long seed) {
        RandomCommands commands = commands(seed).withReceivedFees().withSpotOrders();
        ExchangeCore core = new ExchangeCore(16);
        LedgerModel ledger = new LedgerModel();
        for (int i = 1; i <= RandomCommands.INSTRUMENTS; i++) {
            ledger.instruments.put(
                    i,
                    new Units(
                            RandomCommands.base(i),
                            RandomCommands.quote(i),
                            BigInteger.valueOf(RandomCommands.lot(i)),
                            BigInteger.valueOf(RandomCommands.tick(i)),
                            BigInteger.valueOf(RandomCommands.maker(i)),
                            BigInteger.valueOf(RandomCommands.taker(i))));
        }
        for (int i = 0; i < COMMANDS; i++) {
            int length = commands.next();
            core.apply(commands.buffer, 0, length, commands.now, ledger);
            compare(core.view(), ledger);
        }
        assertThat(core.view().openOrders()).isEqualTo(ledger.orders.size());
    }

    @Property(tries = 40)
    @Label("no command causes a trade outside the price band, except in an auction")
    void nothingTradesOutsideThePriceBand(@ForAll long seed) {
        RandomCommands commands = commands(seed).withSpotOrders();
        ExchangeCore core = new ExchangeCore(16);
        PriceBandChecker checker = new PriceBandChecker();
        for (int i = 0; i < COMMANDS; i++) {
            core.apply(commands.buffer, 0, commands.next(), commands.now, checker);
        }
        assertThat(checker.trades).isPositive();
        assertThat(checker.outside).isEmpty();
    }

    @Property(tries = 40)
    @Label("a restored core continues with the same outputs, the same state and the same next snapshot")
    void aRestoredCoreContinuesIdentically(@ForAll long seed, @ForAll @IntRange(min = 0, max = COMMANDS) int at) {
        RandomCommands commands = commands(seed).withReceivedFees().withSpotOrders();
        ExchangeCore original = new ExchangeCore(16);
        OutputLog originalOutputs = new OutputLog();
        for (int i = 0; i < at; i++) {
            original.apply(commands.buffer, 0, commands.next(), commands.now, originalOutputs);
        }
        byte[] snapshot = SnapshotBytes.of(original);
        ExchangeCore restored = new ExchangeCore(16);
        SnapshotBytes.restore(snapshot, restored);
        assertThat(restored.stateHash()).isEqualTo(original.stateHash());
        assertThat(SnapshotBytes.of(restored)).isEqualTo(snapshot);
        originalOutputs.clear();
        OutputLog restoredOutputs = new OutputLog();
        for (int i = at; i < COMMANDS; i++) {
            int length = commands.next();
            original.apply(commands.buffer, 0, length, commands.now, originalOutputs);
            restored.apply(commands.buffer, 0, length, commands.now, restoredOutputs);
        }
        assertThat(restoredOutputs.bytes()).isEqualTo(originalOutputs.bytes());
        assertThat(SnapshotBytes.of(restored)).isEqualTo(SnapshotBytes.of(original));
        assertThat(restored.commandNumber()).isEqualTo(COMMANDS);
    }

    @Property(tries = 30)
    @Label("Stop legs and trailing stops follow every trade, all bought lots get an exit, and amounts are kept")
    void contingentOrdersEqualANaiveModel(@ForAll long seed) {
        compareWithContingentModel(new RandomCommands(seed).withSpotOrders());
    }

    private static void compareWithContingentModel(RandomCommands commands) {
        ExchangeCore core = new ExchangeCore(16);
        ContingentModel model = new ContingentModel();
        OutputDecoder decoder = new OutputDecoder(model);
        for (int i = 0; i < COMMANDS; i++) {
            core.apply(
                    commands.buffer,
                    0,
                    commands.next(),
                    commands.now,
                    (buffer, offset, length) -> decoder.decode(buffer, offset));
            model.endCommand();
        }
    }

    @Example
    @Label("A split rounds the best price of a trailing stop to the grid, like the last price")
    void aSplitRoundsTheBestPriceToTheGrid() {
        compareWithContingentModel(new RandomCommands(3398));
    }

    @Example
    @Label("The random commands cause the important outputs and rejections, and every reason for a cancellation")
    void randomCommandsCoverTheReasons() {
        List<String> wanted = new ArrayList<>(List.of(reasonsOfCancels()));
        wanted.addAll(List.of("Executed", "OrderReplaced", "OrderTriggered", "AuctionUncrossed", "DayEnded"));
        wanted.addAll(List.of("OrderRested", "OrderOptionsSet", "FillPreviewed", "OrderPreviewed", "CancelTimerSet"));
        wanted.addAll(List.of("INSUFFICIENT_FUNDS", "INSUFFICIENT_SHARES", "CANNOT_FILL", "WOULD_TRADE"));
        wanted.addAll(List.of("MAX_POSITION", "PRICE_COLLAR", "MAX_OPEN_ORDERS", "MALFORMED"));
        wanted.addAll(List.of("MAX_INSTRUMENT_ORDERS", "MAX_STOP_ORDERS", "MAX_OCO_ORDERS", "MAX_ICEBERG_ORDERS"));
        wanted.addAll(List.of("UNKNOWN_TEMPLATE", "UNKNOWN_VERSION"));
        Set<String> seen = new TreeSet<>();
        MessageText text = new MessageText();
        for (long seed = -6; seed < 60 && !seen.containsAll(wanted); seed++) {
            RandomCommands commands = seed < 0 ? commands(seed).withSpotOrders() : commands(seed);
            ExchangeCore core = new ExchangeCore(16);
            for (int i = 0; i < COMMANDS; i++) {
                core.apply(commands.buffer, 0, commands.next(), commands.now, (buffer, offset, length) -> {
                    String line = text.text(buffer, offset);
                    seen.add(line.substring(0, line.indexOf(' ')));
                    if (line.contains(" reason=")) {
                        seen.add(line.substring(line.lastIndexOf('=') + 1));
                    }
                });
            }
        }
        assertThat(seen).containsAll(wanted);
    }

    private static RandomCommands commands(long seed) {
        return seed % 2 == 0 ? new RandomCommands(seed) : new RandomCommands(seed).withTightBounds();
    }

    private static String[] reasonsOfCancels() {
        return Arrays.stream(CancelReason.values())
                .filter(reason -> reason != CancelReason.NULL_VAL)
                // MarginRulesTest, AmendmentRulesTest and ExitRulesTest have these.
                .filter(reason -> reason != CancelReason.POSITION_CLOSED)
                .filter(reason -> !reason.name().matches("LIQUIDATION|CREDIT_LIMIT|INSUFFICIENT_MARGIN|TRADE_AMENDED"))
                .map(CancelReason::name)
                .toArray(String[]::new);
    }

    private static void compare(CoreView view, LedgerModel ledger) {
        for (int asset = 1; asset <= RandomCommands.ASSETS; asset++) {
            long sum = 0;
            for (int account = 0; account <= RandomCommands.ACCOUNTS; account++) {
                Place place = new Place(account, asset);
                long available = view.available(account, asset);
                long held = view.held(account, asset);
                if (available < 0
                        || held < 0
                        || available
                                != ledger.available
                                        .getOrDefault(place, BigInteger.ZERO)
                                        .longValueExact()
                        || held
                                != ledger.held
                                        .getOrDefault(place, BigInteger.ZERO)
                                        .longValueExact()) {
                    throw new AssertionError(place + " has " + available + " and held " + held + ", the ledger says "
                            + ledger.available.get(place) + " and " + ledger.held.get(place));
                }
                sum += available + held;
            }
            if (sum != ledger.deposited.getOrDefault(asset, BigInteger.ZERO).longValueExact()) {
                throw new AssertionError(
                        "asset " + asset + " adds up to " + sum + ", not " + ledger.deposited.get(asset));
            }
        }
    }
}
