package dev.bourse.simulator.crowd;

import dev.bourse.simulator.FlowCommands;
import java.util.Arrays;
import java.util.stream.Stream;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The market makers of one stock. They quote around the stock's value, moved by the {@link MarketImpact} of their
 * fills.
 *
 * <p>One keeps a deep ladder on each side. It divides the prices into cells, and has one order at some tick of each
 * cell. A ladder is a ring, so when the price moves by one cell, only the order at its end moves. The other makers keep
 * a few small orders at the front, which follow the price tick by tick. A maker with a large long position bids smaller
 * sizes, and one that is short offers smaller ones.
 */
final class MarketMakers {
    private static final int DEEP_MAKER = 0;
    /** The levels of a stock that is idle. */
    private static final int IDLE_LEVELS = 5;
    /** The front has one order, and a further one for each so many levels. */
    private static final int LEVELS_PER_FRONT_ORDER = 20;
    /** The number of best levels that are checked while nothing has changed deeper in the book. */
    private static final int NEAR = 2;

    /** In units of the book's shape: how far a ladder reaches at least, whatever the number of its levels. */
    private static final double SPAN = 12;
    /** In the same units: the least distance of a new order from the centre, and that of one that may stay. */
    private static final double HALF_SPREAD = 0.12;

    private static final double MIN_HALF_SPREAD = 0.05;
    /** The share of the book's depth that the orders at the front have together. */
    private static final double FRONT_DEPTH = 0.45;

    /** A size in the ladder is drawn between these shares of what the book's shape gives, and kept between those. */
    private static final double MIN_DRAWN = 0.45;

    private static final double MAX_DRAWN = 0.9;
    private static final double MIN_KEPT = 0.2;
    private static final double MAX_KEPT = 1.2;
    private static final int MAX_QUOTE_IN_ORDERS = 500;
    private static final int LIMIT_IN_ORDERS = 2_000;

    final MarketImpact impact;

    private final CrowdStock stock;
    private final CrowdVenue venue;
    private final BookShape shape;
    private final SeededRandom random;
    private final double maxQuote;
    private final double inventoryLimit;
    private final long[] inventories = new long[CrowdVenue.MAKERS];
    private final Quotes bids;
    private final Quotes asks;
    private final QuoteSlot[] all;
    /** The accounts and ids of orders that belong to no slot. */
    private final LongArrayList strays = new LongArrayList();

    private @Nullable QuoteSlot latest;
    /** The ticks between two valid prices, the valid prices of a cell, and the product of both. */
    private long step = 1;

    private long pricesInCell = 1;
    private long spacing = 1;
    private double spacedAt;
    private double centre;
    private double courage = 1;
    private boolean heldByCollar;
    private boolean idle;
    /** The order that was last renewed without a need: its side, and its level, or its negative place at the front. */
    private Quotes restless;

    private int restlessLevel;

    MarketMakers(
            CrowdStock stock,
            CrowdVenue venue,
            BookShape shape,
            SeededRandom random,
            Long2ObjectHashMap<QuoteSlot> byOrder) {
        this.stock = stock;
        this.venue = venue;
        this.shape = shape;
        this.random = random;
        impact = new MarketImpact(shape);
        maxQuote = MAX_QUOTE_IN_ORDERS * Math.max((double) stock.orderSize(), shape.depth() / 10);
        inventoryLimit = (double) LIMIT_IN_ORDERS * stock.orderSize();
        bids = new Quotes(1, byOrder);
        asks = new Quotes(-1, byOrder);
        restless = bids;
        all = Stream.of(bids.front, asks.front, bids.ladder, asks.ladder)
                .flatMap(Arrays::stream)
                .toArray(QuoteSlot[]::new);
        centre = venue.lastPrice;
        idle = stock.onDemand();
    }

    /** From the next {@link #quote} on, all makers are in the book. */
    void fillBook() {
        idle = false;
        review();
    }

    /** From the next {@link #quote} on, only one maker is in the book, with few levels. Withdraw the orders before. */
    void thinBook() {
        idle = true;
    }

    /** A unit of the book's shape in ticks. */
    long unitTicks() {
        return (long) Math.ceil(centre * shape.unit());
    }

    double centre() {
        return centre;
    }

    /** Their best price on a side. */
    long best(int side) {
        return (side > 0 ? bids : asks).best();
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
     * Brings the orders in line with a price, which includes the impact.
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
        centre = price;
        heldByCollar = false;
        // The side that moves away from the old centre is updated first, so that the other side does not cross it.
        (centre > before ? asks : bids).quote(now, commands);
        (centre > before ? bids : asks).quote(now, commands);
    }

    /**
     * One maker changes an order near the price. Most messages of a real market are of this kind.
     *
     * @param again whether it is the same order as last time
     */
    void requote(long now, FlowCommands commands, boolean again) {
        if (!again) {
            restless = random.below(2) == 0 ? bids : asks;
            restlessLevel = random.below(4) == 0
                    ? -1 - random.below(restless.front.length)
                    : random.below(Math.min(stock.levels(), 10));
        }
        if (restlessLevel < 0) {
            restless.renewFront(now, commands, -1 - restlessLevel);
        } else {
            restless.renew(now, commands, restlessLevel);
        }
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
        impact.add(-side * lots);
        Quotes quotes = side > 0 ? bids : asks;
        quotes.deep |= side * (quotes.price(NEAR) - price) >= 0;
    }

    private void cancelStrays(FlowCommands commands) {
        while (!strays.isEmpty()) {
            long orderId = strays.removeAt(strays.size() - 1);
            int account = (int) strays.removeAt(strays.size() - 1);
            commands.send(commands.writer().cancelOrder(0, account, orderId));
        }
    }

    private void space(double price) {
        step = venue.ticks.step(Math.max(1, (long) price));
        pricesInCell = (long) Math.ceil(price * shape.unit() * SPAN / stock.levels() / step);
        spacing = step * pricesInCell;
        spacedAt = price;
        review();
    }

    /** The orders of all makers on one side. */
    private final class Quotes {
        private final int side;
        private final QuoteSlot[] ladder = new QuoteSlot[stock.levels()];
        private final QuoteSlot[] front = new QuoteSlot[1 + stock.levels() / LEVELS_PER_FRONT_ORDER];
        /** The most aggressive price for a new order. */
        private long limit;
        /** The ladder's best cell, which is a price divided by the spacing, and its index in the ring. */
        private long first;

        private int head;
        /** The lots at the first level and at the second, and how many each further one has more. */
        private double firstLots;

        private double secondLots;
        private double lotsPerLevel;
        private boolean deep = true;

        Quotes(int side, Long2ObjectHashMap<QuoteSlot> byOrder) {
            this.side = side;
            Arrays.setAll(ladder, level -> new QuoteSlot(venue, byOrder, side));
            Arrays.setAll(front, place -> new QuoteSlot(venue, byOrder, side));
        }

        long best() {
            long best = price(0);
            for (QuoteSlot slot : front) {
                best = slot.rests() && side * (slot.price() - best) > 0 ? slot.price() : best;
            }
            return best;
        }

        void quote(long now, FlowCommands commands) {
            limit = allowed(away(HALF_SPREAD));
            long nearest = heldByCollar ? limit : away(MIN_HALF_SPREAD);
            for (int place = 0; place < front.length && !idle; place++) {
                QuoteSlot slot = front[place];
                if (!slot.rests()
                        || side * (slot.price() - nearest) > 0
                        || side * (limit - slot.price()) > spacing / 2
                        || slot.account() != venue.account(frontMaker(place))) {
                    renewFront(now, commands, place);
                }
            }
            quoteLadder(now, commands);
        }

        private void quoteLadder(long now, FlowCommands commands) {
            long wanted = side > 0 ? Math.floorDiv(limit + step, spacing) - 1 : Math.ceilDiv(limit, spacing);
            // Behind the front, the ladder may lag by a cell, so that it stands still while the price only wavers.
            boolean lags = side * (wanted - first) == 1 && !idle && unitTicks() > 2 * step;
            boolean everyLevel = deep || (wanted != first && !lags);
            first = lags ? first : wanted;
            head = Math.floorMod(-side * first, levels());
            deep = false;
            measureLadder();
            for (int level = 0; level < (everyLevel ? levels() : NEAR); level++) {
                QuoteSlot slot = slot(level);
                double size = size(level);
                if (!slot.rests()
                        || slot.price() != price(level)
                        || slot.account() != venue.account(DEEP_MAKER)
                        || slot.open() > MAX_KEPT * size
                        || slot.open() < MIN_KEPT * size) {
                    renew(now, commands, level);
                    deep |= slot.isAwaited();
                }
            }
        }

        void renew(long now, FlowCommands commands, int level) {
            double lots = size(level) * random.between(MIN_DRAWN, MAX_DRAWN);
            send(now, commands, slot(level), DEEP_MAKER, price(level), lots);
        }

        void renewFront(long now, FlowCommands commands, int place) {
            double lots = appetite(frontMaker(place)) * FRONT_DEPTH * shape.depth() / front.length;
            double chance = random.uniform();
            send(now, commands, front[place], frontMaker(place), limit, lots * (0.3 + 2.5 * chance * chance));
        }

        /** Sizes are round lots where they are large enough. An order that would stay as it is grows a little. */
        private void send(long now, FlowCommands commands, QuoteSlot slot, int maker, long price, double size) {
            long lots = stock.instrument().whole(Math.max(1, (long) size));
            lots -= lots > stock.orderSize() ? lots % stock.orderSize() : 0;
            int account = venue.account(maker);
            if (price == 0) {
                slot.cancel(commands);
            } else {
                boolean same = slot.rests() && slot.price() == price && slot.open() == lots;
                latest = slot;
                slot.quote(
                        now,
                        commands,
                        account,
                        price,
                        same ? stock.instrument().whole(lots + Math.ceilDiv(lots, 4)) : lots);
                latest = null;
            }
        }

        private int frontMaker(int place) {
            return 1 + place % (CrowdVenue.MAKERS - 1);
        }

        private int levels() {
            return idle ? Math.min(IDLE_LEVELS, ladder.length) : ladder.length;
        }

        private QuoteSlot slot(int level) {
            return ladder[head + level < levels() ? head + level : head + level - levels()];
        }

        /** The tick within a cell is a hash of the cell, so that an order can stay while its level changes. */
        private long price(int level) {
            long cell = first - (long) side * level;
            long hash = (cell * cell * 0x9E3779B97F4A7C15L) >>> 40;
            return venue.valid(side, cell * spacing + step * ((hash * pricesInCell) >>> 24));
        }

        /** The first level leaves a part of its share to the front. */
        private void measureLadder() {
            double unitsOfTick = 1 / (centre * shape.unit());
            double width = spacing * unitsOfTick;
            long inner = side > 0 ? (first + 1) * spacing - step : first * spacing;
            double distance = Math.max(0, side * (centre - inner)) * unitsOfTick;
            double appetite = appetite(DEEP_MAKER);
            firstLots = appetite * (shape.within(distance) - shape.within(0) / 2);
            secondLots = appetite * (shape.within(distance + width) - shape.within(distance));
            lotsPerLevel = appetite * 2 * shape.depth() * width * width;
        }

        private double size(int level) {
            double lots = level == 0 ? firstLots : secondLots + (level - 1) * lotsPerLevel;
            return lots < 1 ? 1 : lots < maxQuote ? lots : maxQuote;
        }

        private double appetite(int maker) {
            long held = side * inventories[maker];
            return held <= 0 ? courage : courage * Math.max(0.25, 1 - held / inventoryLimit);
        }

        /** The first price that is at least this many units from the centre. */
        private long away(double units) {
            double price = centre * (1 - side * units * shape.unit());
            return venue.valid(side, (long) (side > 0 ? Math.floor(price) : Math.ceil(price)));
        }

        /** After a jump, the collar lets the quotes move only in steps, because it follows the best resting quote. */
        private long allowed(long wanted) {
            if (side * (wanted - venue.collar(side, venue.lastPrice)) <= 0) {
                return wanted;
            }
            long around = venue.lastPrice;
            for (QuoteSlot slot : ladder) {
                around = slot.rests() && side * (slot.price() - around) > 0 ? slot.price() : around;
            }
            long allowed = venue.valid(side, venue.collar(side, around));
            boolean stopped = side * (wanted - allowed) > 0;
            heldByCollar |= stopped;
            return stopped ? allowed : wanted;
        }
    }
}
