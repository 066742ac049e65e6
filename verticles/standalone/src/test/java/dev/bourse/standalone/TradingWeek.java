package dev.bourse.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.MatchedTrades;
import dev.bourse.exchange.state.Timelines;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A week of the stock ACME on a real core, in virtual time. Ben quotes and pays no fee. Ann and Cleo take his prices
 * and pay 10 basis points, rounded up.
 */
final class TradingWeek {
    static final int USD = 1;
    static final int ACME = 2;
    static final int STOCK = 1;
    static final int ANN = 1;
    static final int BEN = 2;
    static final int CLEO = 3;

    final ExchangeCore core = new ExchangeCore(16);
    final List<Command> journal = new ArrayList<>();
    final List<byte[]> outputs = new ArrayList<>();

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private final MatchedTrades matches = new MatchedTrades(Timelines.NONE.current());
    private final List<ExchangeTrade> trades = new ArrayList<>();
    private long now;

    /** An entry of the journal. */
    record Command(UnsafeBuffer bytes, long time) {}

    TradingWeek() {
        day(5, this::monday);
        day(6, this::tuesday);
        day(7, this::wednesday);
        day(8, this::thursday);
        day(9, this::friday);
    }

    /** Ann buys twice, Cleo sells short, and Ann gets shares by mistake. */
    private void monday() {
        send(writer.addAsset(0, USD, 2, "USD"));
        send(writer.addAsset(0, ACME, 0, "ACME"));
        send(writer.lengthOf(writer.instrument(0, STOCK, ACME, USD, "ACME").takerFeeBps(10)));
        send(writer.setPriceBands(0, STOCK, 0, 0, CommandWriter.KEEP));
        send(writer.changePhase(0, STOCK, Phase.CONTINUOUS));
        for (int account = ANN; account <= CLEO; account++) {
            send(writer.openAccount(0, account));
            send(writer.changeKyc(0, account, Kyc.VERIFIED));
            send(writer.deposit(0, account, USD, 100_000_00, "cash"));
        }
        send(writer.deposit(0, BEN, ACME, 1_000, "shares", 80_000_00));
        TransferKey mistake = new TransferKey(ANN, core.outputNumber() + 1, "mistake");
        send(writer.deposit(0, ANN, ACME, 10, mistake.reference(), 500_00));
        take(ANN, Side.BUY, 10, 100_00);
        take(ANN, Side.BUY, 15, 102_00);
        send(writer.correctTransfer(0, mistake, TransferType.WITHDRAWAL, 10, "correction"));

        send(writer.setShortLimit(0, CLEO, USD, 10_000_00));
        send(order(BEN, Side.BUY, 7, 102_00));
        order(CLEO, Side.SELL, 7, 102_00);
        writer.options().sellShort(Flag.YES);
        send(CommandWriter.PLACE_WITH_OPTIONS);
    }

    /** Ann buys at a wrong price and sells from that lot, before the trade is cancelled. */
    private void tuesday() {
        take(ANN, Side.BUY, 5, 120_00);
        ExchangeTrade wrong = trades.getLast();
        take(ANN, Side.BUY, 10, 105_00);
        take(ANN, Side.SELL, 28, 104_00);
        send(writer.amendTrade(0, wrong, 0, 0, 0, "far from the market"));
    }

    /** A split of 3 for 2 leaves half a share to Ann, and to Cleo the debt of one. */
    private void wednesday() {
        send(writer.scheduleAction(0, STOCK, 0, CorporateAction.Terms.split(3, 2)));
    }

    /** A dividend of 0.50, a halt, and a reopening auction in which Cleo covers. */
    private void thursday() {
        send(writer.scheduleAction(0, STOCK, 0, CorporateAction.Terms.dividend(50 * 10_000)));
        send(writer.changePhase(0, STOCK, Phase.HALTED));
        now += 600_000_000;
        send(writer.changePhase(0, STOCK, Phase.CONTINUOUS));
        int before = trades.size();
        take(CLEO, Side.BUY, 10, 68_00);
        assertThat(trades).as("trades before the auction ends").hasSize(before);
        now += 600_000_000;
        send(writer.tick(0));
    }

    /** The price of the auction is corrected, and Ann sells once more. */
    private void friday() {
        send(writer.amendTrade(0, trades.getLast(), 0, 67_00, 10, "wrong price"));
        take(ANN, Side.SELL, 4, 70_00);
    }

    private void day(int ofJanuary, Runnable trading) {
        now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse("2026-01-0" + ofJanuary + "T15:00:00Z"));
        trading.run();
        send(writer.endDay(0));
    }

    private void take(int account, Side side, long quantity, long price) {
        send(order(BEN, side == Side.BUY ? Side.SELL : Side.BUY, quantity, price));
        send(order(account, side, quantity, price));
    }

    private int order(int account, Side side, long quantity, long price) {
        writer.place(0, account, STOCK)
                .side(side)
                .orderType(OrderType.LIMIT)
                .quantity(quantity)
                .price(price);
        return CommandWriter.PLACE;
    }

    private void send(int length) {
        now += 1_000_000;
        journal.add(new Command(new UnsafeBuffer(Arrays.copyOf(buffer.byteArray(), length)), now));
        for (byte[] output : apply(core, journal.getLast())) {
            assertThat(new MessageText().text(new UnsafeBuffer(output), 0)).doesNotStartWith("Rejected");
            outputs.add(output);
            matches.add(new UnsafeBuffer(output), 0).ifPresent(trades::add);
        }
    }

    static List<byte[]> apply(ExchangeCore core, Command command) {
        List<byte[]> caused = new ArrayList<>();
        core.apply(command.bytes, 0, command.bytes.capacity(), command.time, (from, offset, length) -> {
            caused.add(new byte[length]);
            from.getBytes(offset, caused.getLast());
        });
        return caused;
    }
}
