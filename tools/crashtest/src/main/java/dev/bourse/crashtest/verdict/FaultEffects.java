package dev.bourse.crashtest.verdict;

import static dev.bourse.sandbox.fault.FaultKind.DELISTING;
import static dev.bourse.sandbox.fault.FaultKind.DIVIDEND;
import static dev.bourse.sandbox.fault.FaultKind.DUST;
import static dev.bourse.sandbox.fault.FaultKind.FAILOVER;
import static dev.bourse.sandbox.fault.FaultKind.FOREIGN_ORDERS;
import static dev.bourse.sandbox.fault.FaultKind.HALT;
import static dev.bourse.sandbox.fault.FaultKind.LITTLE_MONEY;
import static dev.bourse.sandbox.fault.FaultKind.MAINTENANCE;
import static dev.bourse.sandbox.fault.FaultKind.MANUAL_CANCEL;
import static dev.bourse.sandbox.fault.FaultKind.MANUAL_TRADE;
import static dev.bourse.sandbox.fault.FaultKind.MIDNIGHT;
import static dev.bourse.sandbox.fault.FaultKind.OLD_POSITION;
import static dev.bourse.sandbox.fault.FaultKind.OPENING_GAP;
import static dev.bourse.sandbox.fault.FaultKind.OUTAGE;
import static dev.bourse.sandbox.fault.FaultKind.OVERNIGHT_SPLIT;
import static dev.bourse.sandbox.fault.FaultKind.PRICE_JUMP;
import static dev.bourse.sandbox.fault.FaultKind.RATE_LIMIT;
import static dev.bourse.sandbox.fault.FaultKind.SPLIT;
import static dev.bourse.sandbox.fault.FaultKind.STOP_FIRES;
import static dev.bourse.sandbox.fault.FaultKind.VENUE_CANCEL;
import static dev.bourse.sandbox.fault.FaultKind.WRONG_CLOCK;

import dev.bourse.sandbox.fault.FaultKind;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Faults that give a correct program a reason to act otherwise than it usually does, so that a rule must yield. */
public final class FaultEffects {
    /** The program may be unable to do its work, and is then right to give up. */
    public static final Set<FaultKind> DEPRIVING =
            Set.of(DUST, LITTLE_MONEY, MANUAL_TRADE, DELISTING, SPLIT, OVERNIGHT_SPLIT);

    /** The same at a broker, which refuses orders that could meet another of the account, or cross its position. */
    static final Set<FaultKind> DEPRIVING_AT_BROKER = Set.of(OLD_POSITION, FOREIGN_ORDERS);

    /** Quantities are in another unit afterwards. */
    static final Set<FaultKind> SPLITS = Set.of(SPLIT, OVERNIGHT_SPLIT);

    /** The program may count as its position what it has not traded in this run. */
    static final Set<FaultKind> ON_HOLDINGS =
            Set.of(OLD_POSITION, DUST, LITTLE_MONEY, MANUAL_TRADE, DELISTING, SPLIT, OVERNIGHT_SPLIT);

    /** Orders come or go without a request of the program. */
    static final Set<FaultKind> ON_ORDERS = andClosings(FOREIGN_ORDERS, MANUAL_CANCEL, VENUE_CANCEL, STOP_FIRES);

    /** A strategy may react to the move. */
    static final Set<FaultKind> ON_PRICE = Set.of(PRICE_JUMP, STOP_FIRES, OPENING_GAP, DIVIDEND);

    /** A strategy may react to the new time, or to the gap in prices. */
    static final Set<FaultKind> ON_TIME = andClosings(OUTAGE, MIDNIGHT);

    /** The program can do nothing for their duration. */
    static final Set<FaultKind> BLOCKING = andClosings(RATE_LIMIT, WRONG_CLOCK, MAINTENANCE, HALT, FAILOVER, OUTAGE);

    private FaultEffects() {}

    private static Set<FaultKind> andClosings(FaultKind... kinds) {
        return Stream.concat(Stream.of(kinds), Stream.of(FaultKind.values()).filter(FaultKind::closesMarket))
                .collect(Collectors.toUnmodifiableSet());
    }
}
