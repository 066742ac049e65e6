package dev.bourse.simulator.crowd;

import dev.bourse.simulator.FlowCommands;
import java.util.Arrays;
import java.util.stream.Stream;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The market makers of one stock. Each keeps a ladder of orders on both sides of the centre: one a deep ladder, the
 * others short ones. A ladder is a ring, so when the price moves by one level, only the order at its end moves.
 *
 * <p>A maker with a large long position bids smaller sizes, and all makers lower their prices a little. The reverse
 * holds if they are short.
 */
final class MarketMakers {
    private static final int[] MAX_LEVELS = {Integer.MAX_VALUE, 5, 2};
    /** The number of best levels that are checked while nothing has changed deeper in the book. */
    private static final int NEAR = 2;
    /** A quote's size is random, between this share of what the book's shape gives and all of it. */
    private static final double MIN_DRAWN = 0.5;

    /** The only maker who quotes in a thin book. */
    private static final int THIN_MAKER = 1;

    private static final double MIN_KEPT = 0.3;
    private static final double MAX_KEPT = 1.2;
    private static final int MAX_QUOTE_IN_ORDERS = 500;
    private static final int LIMIT_IN_ORDERS = 2_000;
    /** Two levels are about a 1,500th of the price apart, or one tick. */
    private static final double LEVELS_IN_PRICE = 1_500;

    private final CrowdVenue venue;
    private final BookShape shape;
    private final SeededRandom random;
    private final double halfSpread;
    private final double maxQuote;
    private final double inventoryLimit;
    private final long[] inventories = new long[CrowdVenue.MAKERS];
    private final Ladders bids;
    private final Ladders asks;
    private final QuoteSlot[] all;
    /** The accounts and ids of orders that belong to no slot. */
    private final LongArrayList strays = new LongArrayList();

    private @Nullable QuoteSlot latest;
    private long spacing;
    private double spacedAt;
    private double centre;
    private double courage = 1;
    private boolean heldByCollar;
    private boolean thin;

    /** @param halfSpread the least distance of a quote from the centre, as a share of the price */
    MarketMakers(
            CrowdStock stock,
            CrowdVenue venue,
            BookShape shape,
            SeededRandom random,
            double halfSpread,
            Long2ObjectHashMap<QuoteSlot> byOrder) {
        this.venue = venue;
        this.shape = shape;
        this.random = random;
        this.halfSpread = halfSpread;
        maxQuote = MAX_QUOTE_IN_ORDERS * Math.max((double) stock.orderSize(), shape.depth() / 10);
        inventoryLimit = (double) LIMIT_IN_ORDERS * stock.orderSize();
        bids = new Ladders(1, stock.levels(), byOrder);
        asks = new Ladders(-1, stock.levels(), byOrder);
        all = Stream.of(bids, asks)
                .flatMap(ladders -> Arrays.stream(ladders.slots))
                .flatMap(Arrays::stream)
                .toArray(QuoteSlot[]::new);
        centre = venue.lastPrice;
        thin = stock.onDemand();
    }

    /** From the next {@link #quote} on, all makers are in the book. */
    void fillBook() {
        thin = false;
        review();
    }

    /** The ticks between two levels. */
    long spacing() {
        return spacing;
    }

    double centre() {
        return centre;
    }

    /** The best price that they want to quote on a side. */
    long best(int side) {
        return (side > 0 ? bids : asks).first * spacing;
    }

    /** Their combined inventory, from -1 at their limit for a short position to 1 at their limit for a long one. */
    double load() {
        long sum = 0;
        for (long inventory : inventories) {
            sum += inventory;
        }
        return Math.clamp(sum / inventoryLimit, -1, 1);
    }

    /** Whether the collar has kept the quotes from their target prices, so that another step is needed. */
    boolean isHeldByCollar() {
        return heldByCollar;
    }

    /**
     * Brings the orders in line with a price.
     *
     * @param share the fraction of their usual sizes that the makers quote
     */
    void quote(long now, FlowCommands commands, double price, double share) {
        cancelStrays(commands);
        if (price > 1.5 * spacedAt || price < spacedAt / 1.5) {
            space(price);
        }
        if (share != courage) {
            courage = share;
            review();
        }
        double before = centre;
        centre = price * (1 - 0.3 * shape.unit() * load());
        heldByCollar = false;
        // The side that moves away from the old centre is updated first, so that the other side does not cross it.
        (centre > before ? asks : bids).quote(now, commands);
        (centre > before ? bids : asks).quote(now, commands);
    }

    /** One maker renews an order near the price. Most messages of a real market are of this kind. */
    void requote(long now, FlowCommands commands) {
        Ladders ladders = random.below(2) == 0 ? bids : asks;
        int maker = random.below(CrowdVenue.MAKERS);
        int level = random.below(1 + random.below(Math.min(ladders.slots[maker].length, 8)));
        QuoteSlot slot = ladders.slot(maker, level);
        if (maker > 0 && random.below(3) == 0) {
            slot.cancel(commands);
        }
        ladders.renew(now, commands, slot, maker, level);
    }

    void withdraw(FlowCommands commands) {
        cancelStrays(commands);
        for (QuoteSlot slot : all) {
            slot.cancel(commands);
        }
        review();
    }

    /** Makes the next {@link #quote} look at all levels. */
    void review() {
        bids.deep = true;
        asks.deep = true;
    }

    /** Chooses the levels again, and immediately retries rejected orders. */
    void restart() {
        spacedAt = 0;
        for (QuoteSlot slot : all) {
            slot.retrySoon();
        }
    }

    /** Finds the slot of an accepted order. Returns whether the answer came late, so that prices may have moved. */
    boolean accepted(long orderId, int account, int side, long price, long lots) {
        if (latest != null && latest.adopt(orderId, account, side, price, lots)) {
            return false;
        }
        review();
        for (QuoteSlot slot : all) {
            if (slot.adopt(orderId, account, side, price, lots)) {
                return true;
            }
        }
        cancelUnknown(account, orderId);
        return true;
    }

    /** Cancels an order that belongs to no slot. */
    void cancelUnknown(int account, long orderId) {
        strays.addLong(account);
        strays.addLong(orderId);
    }

    void traded(int maker, int side, long price, long lots) {
        inventories[maker] += side * lots;
        if (Math.abs(price - best(side)) >= NEAR * spacing) {
            review();
        }
    }

    private void cancelStrays(FlowCommands commands) {
        while (!strays.isEmpty()) {
            long orderId = strays.removeAt(strays.size() - 1);
            int account = (int) strays.removeAt(strays.size() - 1);
            commands.send(commands.writer().cancelOrder(0, account, orderId));
        }
    }

    /** The spacing is a round number of ticks: 1, 2, 5, 10, 20 and so on. */
    private void space(double price) {
        long step = venue.ticks.step(Math.max(1, (long) price));
        double wanted = price / LEVELS_IN_PRICE * shape.unit() / BookShape.USUAL_UNIT;
        spacing = step;
        for (int turn = 0; (turn % 3 == 1 ? spacing * 5 / 2 : spacing * 2) <= wanted; turn++) {
            spacing = turn % 3 == 1 ? spacing * 5 / 2 : spacing * 2;
        }
        spacedAt = price;
        review();
    }

    /** The ladders of all makers on one side. */
    private final class Ladders {
        private final int side;
        private final QuoteSlot[][] slots = new QuoteSlot[CrowdVenue.MAKERS][];
        /** The best price, divided by the spacing. */
        private long first;
        /** For each maker, the index of the best price in its ring. */
        private final int[] heads = new int[CrowdVenue.MAKERS];
        /** In the units of the book's shape: from the centre to the best price, and from one level to the next. */
        private double firstDistance;

        private double step;

        private boolean deep = true;

        Ladders(int side, int levels, Long2ObjectHashMap<QuoteSlot> byOrder) {
            this.side = side;
            for (int maker = 0; maker < CrowdVenue.MAKERS; maker++) {
                slots[maker] = new QuoteSlot[Math.min(levels, MAX_LEVELS[maker])];
                Arrays.setAll(slots[maker], level -> new QuoteSlot(venue, byOrder, side));
            }
        }

        QuoteSlot slot(int maker, int level) {
            int index = heads[maker] + level;
            return slots[maker][index < slots[maker].length ? index : index - slots[maker].length];
        }

        void quote(long now, FlowCommands commands) {
            long wanted = firstLevel();
            boolean everyLevel = deep || wanted != first;
            first = wanted;
            deep = false;
            double unitsOfTick = 1 / (centre * shape.unit());
            step = spacing * unitsOfTick;
            firstDistance = Math.max(0, side * (centre - first * spacing)) * unitsOfTick;
            for (int maker = 0; maker < CrowdVenue.MAKERS; maker++) {
                if (thin && maker != THIN_MAKER) {
                    continue;
                }
                QuoteSlot[] ring = slots[maker];
                int account = venue.account(maker);
                double appetite = appetite(maker);
                heads[maker] = everyLevel ? Math.floorMod(-side * first, ring.length) : heads[maker];
                for (int level = 0; level < (everyLevel ? ring.length : Math.min(NEAR, ring.length)); level++) {
                    QuoteSlot slot = slot(maker, level);
                    double size = Math.max(1, appetite * size(level));
                    if (!slot.rests()
                            || slot.price() != price(level)
                            || slot.account() != account
                            || slot.open() > MAX_KEPT * size
                            || slot.open() < MIN_KEPT * size) {
                        renew(now, commands, slot, maker, level);
                        deep |= slot.isAwaited();
                    }
                }
            }
        }

        void renew(long now, FlowCommands commands, QuoteSlot slot, int maker, int level) {
            long price = price(level);
            long lots = Math.max(1, (long) (appetite(maker) * size(level) * random.between(MIN_DRAWN, 1)));
            lots -= lots > 1_000 ? lots % 100 : lots > 100 ? lots % 10 : 0;
            int account = venue.account(maker);
            if (price == 0) {
                slot.cancel(commands);
            } else if (!slot.rests() || slot.price() != price || slot.open() != lots || slot.account() != account) {
                latest = slot;
                slot.quote(now, commands, account, price, lots);
                latest = null;
            }
        }

        private long price(int level) {
            return venue.valid(side, (first - (long) side * level) * spacing);
        }

        /** The lots of one maker at a level. */
        private double size(int level) {
            double distance = firstDistance + level * step;
            double lots = shape.within(distance) - (level == 0 ? 0 : shape.within(distance - step));
            return Math.min(lots, maxQuote) * (level < MAX_LEVELS[2] ? 1.0 / 3 : level < MAX_LEVELS[1] ? 0.5 : 1);
        }

        private double appetite(int maker) {
            return courage * Math.clamp(1 - side * inventories[maker] / inventoryLimit, 0.25, 1);
        }

        /** After a jump, the collar lets the quotes move only in steps, because it follows the best resting quote. */
        private long firstLevel() {
            long wanted = level(centre * (1 - side * halfSpread));
            if (side * (wanted * spacing - venue.collar(side, venue.lastPrice)) <= 0) {
                return wanted;
            }
            long around = venue.lastPrice;
            for (QuoteSlot slot : slots[0]) {
                around = slot.rests() && side * (slot.price() - around) > 0 ? slot.price() : around;
            }
            long allowed = level((double) venue.collar(side, around));
            boolean stopped = side * (wanted - allowed) > 0;
            heldByCollar |= stopped;
            return stopped ? allowed : wanted;
        }

        private long level(double price) {
            return (long) (side > 0 ? Math.floor(price / spacing) : Math.ceil(price / spacing));
        }
    }
}
