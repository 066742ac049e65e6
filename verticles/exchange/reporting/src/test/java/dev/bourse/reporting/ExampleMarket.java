package dev.bourse.reporting;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.TickDivisor;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeTrade;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The market of the examples in {@code docs/guides/reports.md}: the stock ACME, traded in cents, with a fee of 10 basis
 * points for takers. Accounts 1 and 2 trade on Monday, 5 January 2026, and accounts 3 and 4 on Tuesday. Two firms
 * follow on Wednesday.
 */
final class ExampleMarket {
    private static final int USD = 1;
    private static final int ACME = 2;
    private static final int STOCK = 1;

    final RecordedExchange exchange = new RecordedExchange(0);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private long now = micros("2026-01-05T14:00:00Z");

    private ExampleMarket() {}

    static ExampleMarket create() {
        ExampleMarket market = new ExampleMarket();
        market.open();
        market.monday();
        market.tuesday();
        market.broker();
        return market;
    }

    /** Account 1 buys three single shares within a minute. After the first, the tick becomes half a cent. */
    static ExampleMarket withFinerTick() {
        ExampleMarket market = new ExampleMarket();
        market.open();
        market.order(2, Side.SELL, 1, 100_00);
        market.order(1, Side.BUY, 1, 100_00);
        market.order(1, Side.BUY, 1, 99_99);
        market.apply(market.writer.setTicks(0, STOCK, 2, TickTable.EVERY_TICK));
        market.inHalfCents(2, Side.SELL, 19_998);
        market.inHalfCents(2, Side.SELL, 19_999);
        market.inHalfCents(1, Side.BUY, 19_999);
        return market;
    }

    /**
     * Account 1 buys 2 ETH for 2,000.00 each, and pays 10 basis points in ETH. The trade is corrected to 1 ETH, of
     * which the account sells half for 1,100.00.
     */
    static ExampleMarket withReceivedFees() {
        ExampleMarket market = new ExampleMarket();
        CommandWriter writer = market.writer;
        market.apply(writer.addAsset(0, USD, 2, "USD"));
        market.apply(writer.addAsset(0, ACME, 8, "ETH"));
        market.apply(
                writer.lengthOf(writer.instrument(0, STOCK, ACME, USD, "ETH").lotBaseUnits(1_000_000)));
        market.apply(writer.setFeesInPpm(0, STOCK, 0, 1_000, FeeAsset.RECEIVED));
        market.apply(writer.changePhase(0, STOCK, Phase.CONTINUOUS));
        for (int account = 1; account <= 2; account++) {
            market.apply(writer.openAccount(0, account));
            market.apply(writer.changeKyc(0, account, Kyc.VERIFIED));
            market.apply(writer.deposit(0, account, USD, 10_000_000, "cash"));
        }
        market.apply(writer.deposit(0, 2, ACME, 200_000_000, "coins"));
        market.order(2, Side.SELL, 200, 2_000);
        long time = market.now;
        market.order(1, Side.BUY, 200, 2_000);
        ExchangeTrade trade = new ExchangeTrade(
                1,
                time,
                STOCK,
                new ExchangeTrade.Party(
                        1, 1, 1, Liquidity.TAKER, new ExchangeTrade.Terms(2_000, 200, 400_000, 0, 200_000)),
                new ExchangeTrade.Party(2, 2, 2, Liquidity.MAKER, new ExchangeTrade.Terms(2_000, 200, 400_000, 0)));
        market.apply(writer.amendTrade(0, trade, 0, 2_000, 100, "why"));
        market.order(2, Side.BUY, 50, 2_200);
        market.order(1, Side.SELL, 50, 2_200);
        return market;
    }

    /** The instrument is called FIRST and then SECOND. */
    ExampleMarket renamed() {
        apply(writer.scheduleAction(0, STOCK, 0, CorporateAction.Terms.symbolChange("FIRST")));
        apply(writer.scheduleAction(0, STOCK, 0, CorporateAction.Terms.symbolChange("SECOND")));
        return this;
    }

    private void inHalfCents(int account, Side side, long price) {
        NewOrder order = NewOrder.of(STOCK).side(side).price(price).quantity(1).build();
        byte[] command = TickDivisor.name(order.command(0, account), 2);
        buffer.putBytes(0, command);
        apply(command.length);
    }

    private static long micros(String time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse(time));
    }

    private void open() {
        apply(writer.addAsset(0, USD, 2, "USD"));
        apply(writer.addAsset(0, ACME, 0, "ACME"));
        apply(writer.lengthOf(writer.instrument(0, STOCK, ACME, USD, "ACME").takerFeeBps(10)));
        apply(writer.changePhase(0, STOCK, Phase.CONTINUOUS));
        for (int account = 1; account <= 4; account++) {
            apply(writer.openAccount(0, account));
            apply(writer.changeKyc(0, account, Kyc.VERIFIED));
            apply(writer.deposit(0, account, USD, 10_000_000, "cash"));
        }
        apply(writer.deposit(0, 2, ACME, 100, "shares"));
        apply(writer.deposit(0, 4, ACME, 100, "shares"));
    }

    /** Account 1 buys 20 shares at two prices, and sells 12 of them for a better one. */
    private void monday() {
        now = micros("2026-01-05T15:00:00Z");
        order(2, Side.SELL, 10, 100_00);
        order(2, Side.SELL, 10, 101_00);
        now = micros("2026-01-05T15:30:00Z");
        order(1, Side.BUY, 20, 101_00);
        now = micros("2026-01-05T20:00:00Z");
        order(2, Side.BUY, 12, 105_00);
        order(1, Side.SELL, 12, 105_00);
    }

    /** Accounts 3 and 4 exchange the same shares twice. Account 4 places and cancels orders while it sells. */
    private void tuesday() {
        now = micros("2026-01-06T15:00:00Z");
        order(4, Side.SELL, 5, 102_00);
        order(3, Side.BUY, 5, 102_00);
        now += 20_000_000;
        order(4, Side.BUY, 5, 102_00);
        order(3, Side.SELL, 5, 102_00);
        now = micros("2026-01-06T16:00:00Z");
        order(3, Side.BUY, 1, 100_00);
        for (int price = 95_00; price < 100_00; price += 1_00) {
            order(4, Side.BUY, 30, price);
        }
        order(4, Side.SELL, 1, 100_00);
        now += 10_000_000;
        apply(writer.cancelAllOfAccount(0, 4));
    }

    /** A block account buys 30 shares from account 4. It allocates 20 to Ada, who sells 10, and gives 10 up to Cleo. */
    private void broker() {
        int north = Accounts.FIRST_OF_FIRMS;
        int desk = north + 1;
        int ada = north + 2;
        int south = north + 3;
        int cleo = north + 4;
        now = micros("2026-01-07T14:40:00Z");
        apply(writer.setFirm(0, "North", 2));
        apply(writer.openFirmAccount(0, north, "Desk", true));
        apply(writer.openFirmAccount(0, north, "Ada", false));
        apply(writer.setFirm(0, "South", 1));
        apply(writer.openFirmAccount(0, south, "Cleo", false));
        List.of(desk, ada, cleo).forEach(account -> apply(writer.deposit(0, account, USD, 500_000, "cash")));
        order(4, Side.SELL, 10, 100_00);
        order(4, Side.SELL, 20, 101_00);
        order(desk, Side.BUY, 30, 101_00);
        apply(writer.allocate(0, desk, "ada", STOCK, Side.BUY, 20, ada));
        apply(writer.allocate(0, desk, "cleo", STOCK, Side.BUY, 10, south));
        apply(writer.endGiveUp(0, new TransferKey(desk, exchange.size(), "cleo"), AllocationState.BOOKED, cleo));
        order(4, Side.BUY, 10, 102_00);
        order(ada, Side.SELL, 10, 102_00);
    }

    private void order(int account, Side side, long quantity, long price) {
        writer.place(0, account, STOCK)
                .side(side)
                .orderType(OrderType.LIMIT)
                .quantity(quantity)
                .price(price);
        apply(CommandWriter.PLACE);
    }

    private void apply(int length) {
        exchange.apply(buffer, length, now);
        now += 1_000;
    }
}
