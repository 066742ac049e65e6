package dev.bourse.simulator.crowd;

import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;

/**
 * What the crowd knows about one instrument of the exchange, and the accounts through which it trades there. A side is
 * 1 for a buy and -1 for a sell.
 *
 * <p>Takers pay the spread to market makers. They swap accounts each day, so that no account runs dry.
 */
final class CrowdVenue {
    /** The first roles are those of the market makers. */
    static final int MAKERS = 3;

    static final int ROLES = 6;

    /** The role of an account that is not the crowd's. The crowd ignores what happens to its orders. */
    static final int NO_ROLE = -1;

    private static final int USUAL_COLLAR_BPS = 1_000;

    final int id;
    Phase phase;
    TickTable ticks;
    long lastPrice;
    int collarBps;

    private final int[] accounts = new int[ROLES];
    private final long[] holdings = new long[ROLES];

    CrowdVenue(FlowStart start, int index, FlowInstrument instrument) {
        FlowStart.Listed listed = start.instruments().get(index);
        id = listed.id();
        phase = listed.phase();
        lastPrice = listed.price();
        ticks = instrument.grid();
        collarBps = instrument.banded() ? USUAL_COLLAR_BPS : 0;
        long turn = index + start.time() / 86_400_000_000L;
        for (int role = 0; role < ROLES; role++) {
            accounts[role] = start.accounts().get(Math.floorMod(turn + role, ROLES));
        }
    }

    boolean takesOrders() {
        return phase != Phase.CLOSED && phase != Phase.HALTED;
    }

    int account(int role) {
        return accounts[role];
    }

    int role(int account) {
        for (int role = 0; role < ROLES; role++) {
            if (accounts[role] == account) {
                return role;
            }
        }
        return NO_ROLE;
    }

    void bought(int role, long lots) {
        holdings[role] += lots;
    }

    void swapAccounts() {
        int account = accounts[0];
        long holding = holdings[0];
        System.arraycopy(accounts, 1, accounts, 0, ROLES - 1);
        System.arraycopy(holdings, 1, holdings, 0, ROLES - 1);
        accounts[ROLES - 1] = account;
        holdings[ROLES - 1] = holding;
    }

    /** The account for an aggressive order: the one with the fewest shares buys, and the one with the most sells. */
    int takerAccount(int side) {
        int best = MAKERS;
        for (int role = MAKERS + 1; role < ROLES; role++) {
            best = side * holdings[role] < side * holdings[best] ? role : best;
        }
        return accounts[best];
    }

    /** Rounds to a valid price, down for a buy and up for a sell. Returns 0 if there is none. */
    long valid(int side, long price) {
        if (price < 1 || ticks.allowsEveryTick()) {
            return Math.max(0, price);
        }
        return side > 0 ? (price < ticks.lowest() ? 0 : ticks.floor(price)) : ticks.ceil(price);
    }

    /** The most aggressive price of a side that the collar around a price allows. */
    long collar(int side, long around) {
        if (collarBps == 0 || phase != Phase.CONTINUOUS) {
            return side > 0 ? Long.MAX_VALUE : 1;
        }
        return Math.max(1, around + side * (around * collarBps / 10_000));
    }

    void place(FlowCommands commands, int account, int side, long price, long lots, TimeInForce timeInForce) {
        commands.writer()
                .place(0, account, id)
                .side(side > 0 ? Side.BUY : Side.SELL)
                .orderType(OrderType.LIMIT)
                .timeInForce(timeInForce)
                .selfTradePrevention(SelfTradePrevention.CANCEL_RESTING)
                .price(price)
                .quantity(lots);
        commands.send(CommandWriter.PLACE);
    }
}
