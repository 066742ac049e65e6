package dev.bourse.exchange.simulation;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.risk.Capacities;

/**
 * Writes the commands that set up a simulated exchange. Instruments are traded in USD and have limits, price bands and
 * a reference price. Accounts are verified and have money, limits, and shares of some instruments.
 *
 * <p>Asset 1 is USD in cents, and instrument i trades asset i + 1.
 */
final class SimulatedMarket {
    static final int USD = 1;
    /** Reference price of all instruments in ticks of one cent. */
    static final long REFERENCE_PRICE = 10_000;

    private static final long CASH = 1_000_000_000_000L;
    private static final long SHARES = 100_000_000;

    private final int instruments;
    private final int accounts;
    private final int openOrders;
    private final int makers;
    private final int traded;
    private final CommandWriter writer;
    private long step;
    private long reference;

    /** Creates the set-up. The first {@code makers} accounts trade all instruments. */
    SimulatedMarket(SimulatedSession.Settings settings, int makers, int instrumentsOfAnAccount, CommandWriter writer) {
        this.instruments = settings.instruments();
        this.accounts = settings.accounts();
        this.openOrders = settings.openOrders();
        this.makers = makers;
        traded = Math.min(instruments, instrumentsOfAnAccount);
        this.writer = writer;
    }

    /**
     * Returns one of the instruments that an account trades. {@code choice} is 0 or more and below {@link #choices}.
     */
    int instrument(int accountId, int choice) {
        return accountId <= makers ? 1 + choice : 1 + (accountId * 7 + choice * 13) % instruments;
    }

    /** Returns the number of instruments of which an account has shares. */
    int choices(int accountId) {
        return accountId <= makers ? instruments : traded;
    }

    /** Writes the next command of the set-up and returns its length, or 0 if the set-up is complete. */
    int next(long correlationId) {
        if (step == 0) {
            step++;
            return capacities(correlationId);
        }
        long at = step++ - 1;
        if (at <= instruments) {
            int asset = (int) at + 1;
            return writer.addAsset(correlationId, asset, asset == USD ? 2 : 0, asset == USD ? "USD" : "S" + at);
        }
        at -= instruments + 1;
        if (at < 4L * instruments) {
            return instrumentCommand(correlationId, (int) (at / 4) + 1, (int) (at % 4));
        }
        at -= 4L * instruments;
        long ofMakers = (long) makers * (4 + instruments);
        if (at < ofMakers) {
            return accountCommand(correlationId, (int) (at / (4 + instruments)) + 1, (int) (at % (4 + instruments)));
        }
        at -= ofMakers;
        int perAccount = 4 + traded;
        return at < (long) (accounts - makers) * perAccount
                ? accountCommand(correlationId, makers + (int) (at / perAccount) + 1, (int) (at % perAccount))
                : 0;
    }

    /** Raises the default capacities where the session needs more. */
    private int capacities(long correlationId) {
        Capacities defaults = new Capacities();
        int holdings = 2 * (makers * instruments + (accounts - makers) * traded);
        int orders = 2 * openOrders;
        return writer.lengthOf(writer.setCapacities(correlationId)
                .orders(Math.max(defaults.orders(), orders))
                .ordersPerSide(Math.max(defaults.ordersPerSide(), Math.min(orders, OrderBook.MAX_ORDERS_PER_SIDE)))
                .accounts(Math.max(defaults.accounts(), accounts))
                .holdings(Math.max(defaults.holdings(), holdings))
                // Sessions are applied much faster than any market trades.
                .idsPerSecond(Integer.MAX_VALUE));
    }

    private int instrumentCommand(long correlationId, int instrument, int part) {
        return switch (part) {
            case 0 ->
                writer.lengthOf(
                        writer.instrument(correlationId, instrument, instrument + 1, USD, "S" + instrument + "/USD")
                                .makerFeeBps(5)
                                .takerFeeBps(10));
            case 1 -> writer.setPriceBands(correlationId, instrument, 9_000, 5_000, REFERENCE_PRICE);
            case 2 ->
                writer.lengthOf(writer.setInstrumentLimits(correlationId)
                        .instrumentId(instrument)
                        .maxOrderQuantity(1_000_000)
                        .maxOrderValue(10_000_000_000L)
                        .maxPosition(1_000_000_000)
                        .maxDayVolume(0));
            default -> writer.changePhase(correlationId, instrument, Phase.CONTINUOUS);
        };
    }

    private int accountCommand(long correlationId, int account, int part) {
        return switch (part) {
            case 0 -> writer.openAccount(correlationId, account);
            case 1 -> writer.changeKyc(correlationId, account, Kyc.VERIFIED);
            case 2 ->
                writer.lengthOf(writer.setAccountLimits(correlationId)
                        .accountId(account)
                        .maxOpenOrders(100_000)
                        .maxOrdersPerSecond(1_000_000)
                        .maxOrderQuantity(0)
                        .maxOrderValue(0)
                        .maxPosition(2_000_000_000)
                        .maxDayVolume(1_000_000_000_000L));
            case 3 -> writer.deposit(correlationId, account, USD, CASH, ++reference);
            default -> writer.deposit(correlationId, account, instrument(account, part - 4) + 1, SHARES, ++reference);
        };
    }
}
