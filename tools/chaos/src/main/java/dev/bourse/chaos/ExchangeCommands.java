package dev.bourse.chaos;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.simulation.RandomOptions;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The commands of one client. Each command depends only on the seed and its number, so that it can be created again
 * instead of being stored. The first commands of the first client set up the market. Of the others, four of five place
 * an order and one cancels an order. Most orders trade, and a quarter have options. A few commands fire a dead man's
 * switch. One thread.
 */
final class ExchangeCommands {
    /** Number of clients. Each has accounts of its own. */
    static final int CLIENTS = 2;

    private static final int INSTRUMENTS = 8;
    private static final int ACCOUNTS = 20;
    private static final int USD = 1;
    private static final long MIDDLE = 1_000;
    private static final int SPREAD = 7;
    /** A cancel is for the order that its account placed this number of commands earlier. */
    private static final long CANCELLED_AFTER = 2L * ACCOUNTS;

    private static final int ASSET_STEPS = 1 + INSTRUMENTS;
    private static final int INSTRUMENT_STEPS = 2 * INSTRUMENTS;
    private static final int ACCOUNT_STEPS = 3 + INSTRUMENTS;
    private static final int NUMBER_BITS = 40;

    /** Number of the first client's commands that set up the market. */
    static final int SET_UP = ASSET_STEPS + INSTRUMENT_STEPS + CLIENTS * ACCOUNTS * ACCOUNT_STEPS;

    private final int client;
    private final long seed;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private final RandomOptions options = new RandomOptions(buffer);

    ExchangeCommands(int client, long seed) {
        this.client = client;
        this.seed = seed;
    }

    /** The number of a command by its correlation id. */
    static long number(long correlationId) {
        return correlationId & ((1L << NUMBER_BITS) - 1);
    }

    /** The buffer to which commands are written. */
    DirectBuffer buffer() {
        return buffer;
    }

    /**
     * Writes the command with a number, starting at 1.
     *
     * @return its length
     */
    int write(long number) {
        long correlationId = correlation(number);
        if (client == 0 && number <= SET_UP) {
            return setUp(correlationId, (int) number - 1);
        }
        SplittableRandom random = new SplittableRandom(seed + number * CLIENTS + client);
        int account = client * ACCOUNTS + 1 + (int) (number % ACCOUNTS);
        if (random.nextInt(2_000) == 0) {
            return writer.setCancelTimer(correlationId, account, 0, 0);
        }
        if (random.nextInt(5) == 0 && number > CANCELLED_AFTER) {
            return writer.cancelNumbered(correlationId, account, number - CANCELLED_AFTER);
        }
        writer.place(correlationId, account, 1 + random.nextInt(INSTRUMENTS), number)
                .side(random.nextBoolean() ? Side.BUY : Side.SELL)
                .orderType(OrderType.LIMIT)
                .timeInForce(random.nextInt(8) == 0 ? TimeInForce.IOC : TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .price(MIDDLE - SPREAD + random.nextInt(2 * SPREAD + 1))
                .quantity(1L + random.nextInt(20));
        return options.add(CommandWriter.PLACE, random);
    }

    /**
     * Writes a request for a snapshot in place of the command with a number.
     *
     * @return its length
     */
    int writeSnapshotRequest(long number) {
        return writer.markSnapshot(correlation(number), number);
    }

    /**
     * Writes a known secret of the auctions in place of the command with a number.
     *
     * @return its length
     */
    int writeSecret(long number) {
        return writer.seedAuctions(correlation(number), seed, number);
    }

    private long correlation(long number) {
        return ((long) client << NUMBER_BITS) | number;
    }

    private int setUp(long correlationId, int step) {
        if (step < ASSET_STEPS) {
            return writer.addAsset(correlationId, step + 1, 0, step == 0 ? "USD" : "S" + step);
        }
        int instrumentStep = step - ASSET_STEPS;
        if (instrumentStep < INSTRUMENT_STEPS) {
            int instrument = instrumentStep / 2 + 1;
            return instrumentStep % 2 == 0
                    ? writer.lengthOf(
                            writer.instrument(correlationId, instrument, instrument + 1, USD, "S" + instrument)
                                    .makerFeeBps(5)
                                    .takerFeeBps(10))
                    : writer.changePhase(correlationId, instrument, Phase.CONTINUOUS);
        }
        int accountStep = instrumentStep - INSTRUMENT_STEPS;
        int account = accountStep / ACCOUNT_STEPS + 1;
        int part = accountStep % ACCOUNT_STEPS;
        return switch (part) {
            case 0 -> writer.openAccount(correlationId, account);
            case 1 -> writer.changeKyc(correlationId, account, Kyc.VERIFIED);
            default -> writer.deposit(correlationId, account, part - 1, 1L << 42, part);
        };
    }
}
