package dev.bourse.sandbox.market;

import dev.bourse.dialect.Dialects;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderImage;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.simulator.FlowInstrument;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The fills that faults cause. The house account makes them with ordinary orders, so priority holds: to reach an order
 * deep in the book, it first trades with all orders ahead of it.
 */
public final class HouseFaults {
    /** The prefix of the client order ids of a person who trades on the same account as the program. */
    public static final String PERSON = "web_";

    /** Icebergs and triggered stops can get in the way again. */
    private static final int MAX_SWEEPS = 100;

    private static final Pattern DECIMAL = Pattern.compile("\\d{1,18}(\\.\\d{0,18})?");

    private final SandboxMarket market;

    public HouseFaults(SandboxMarket market) {
        this.market = market;
    }

    /** An open order. Without an id, it is the account's first in the symbol, or in any symbol if that is empty too. */
    public record Target(long account, String symbol, String orderId) {
        /** Whether an order of the core is meant. The id can be the core's or that of any dialect. */
        public boolean matches(long owner, long coreId) {
            return owner == account
                    && (orderId.isEmpty()
                            || orderId.equals(String.valueOf(coreId))
                            || Dialects.orderIds(coreId).containsValue(orderId));
        }
    }

    /** Trades a part of an order's open quantity, in at most {@code pieces} trades. False if nothing could trade. */
    public Future<Boolean> fill(Target order, int percent, int pieces) {
        return market.call(driven -> fill(driven, order, percent, pieces));
    }

    /** The same, on the market's thread. */
    public static boolean fill(DrivenMarket market, Target order, int percent, int pieces) {
        return books(market, order.symbol()).anyMatch(book -> book.fill(order, percent, pieces));
    }

    /** Puts small orders in the way of an order that will trade on arrival. Returns their ids, or none. */
    public Future<List<Long>> offerPieces(ClientRequest order, int percent, int pieces) {
        boolean readable = !order.symbol().isEmpty()
                && DECIMAL.matcher(order.quantity()).matches()
                && (order.price().isEmpty() || DECIMAL.matcher(order.price()).matches());
        return readable
                ? market.call(driven -> books(driven, order.symbol())
                        .flatMap(book -> book.offer(order, percent, pieces).stream())
                        .toList())
                : Future.succeededFuture(List.of());
    }

    /** Cancels what is left of those orders. False if none of them has traded. */
    public Future<Boolean> withdrawPieces(String symbol, List<Long> pieces) {
        return market.call(driven -> {
            OrderBook book = driven.view().book(driven.instrument(symbol));
            List<Long> left = pieces.stream()
                    .filter(id -> book.find(id, new OrderImage()))
                    .toList();
            left.forEach(id -> driven.send(driven.writer().cancelOrder(0, driven.house(), id)));
            return left.size() < pieces.size();
        });
    }

    /** The books that trade now: that of a symbol, or all if it is empty. */
    private static Stream<TradedBook> books(DrivenMarket market, String symbol) {
        return market.instruments().stream()
                .filter(each -> (symbol.isEmpty() || each.symbol().equals(symbol))
                        && market.view().instrumentId(each.symbol()) >= 0)
                .map(each -> new TradedBook(market, each, market.instrument(each.symbol())))
                .filter(book -> market.phase(book.id()) == Phase.CONTINUOUS);
    }

    private record TradedBook(DrivenMarket market, FlowInstrument instrument, int id) {
        boolean fill(Target target, int percent, int pieces) {
            List<Long> resting = new ArrayList<>();
            Set<Long> exits = exits(target);
            for (Side side : Side.values()) {
                book().visitOrders(side, order -> {
                    if (target.matches(order.accountId, order.orderId) || exits.contains(order.orderId)) {
                        resting.add(order.orderId);
                    }
                });
            }
            if (resting.isEmpty()) {
                return false;
            }
            long order = resting.getFirst();
            long before = remaining(order);
            new Interventions(market)
                    .withoutBands(
                            id,
                            () -> split(before, percent, pieces)
                                    .forEach(lots -> tradeDownTo(order, Math.max(0, remaining(order) - lots))));
            return remaining(order) < before;
        }

        /** A dialect may know the exit of a bracket only by the id of its entry, which may have ended. */
        private Set<Long> exits(Target target) {
            List<ExchangeOrder> open = market.openOrders(Math.toIntExact(target.account()));
            return open.stream().anyMatch(order -> target.matches(order.account(), order.id()))
                    ? Set.of()
                    : open.stream()
                            .filter(order -> order.terms().parentId() != 0
                                    && target.matches(
                                            order.account(), order.terms().parentId()))
                            .map(ExchangeOrder::id)
                            .collect(Collectors.toSet());
        }

        /** Splits a percentage of a quantity into nearly equal pieces. Whole shares are not split into fractions. */
        private LongStream split(long lots, int percent, int pieces) {
            long unit = instrument.whole(lots) == lots ? instrument.shareLots() : 1;
            long part = Math.max(1, lots / unit * percent / 100);
            long count = Math.min(pieces, part);
            return LongStream.range(0, count).map(piece -> (part + piece) / count * unit);
        }

        private void tradeDownTo(long orderId, long left) {
            OrderImage order = new OrderImage();
            for (int sweep = 0;
                    sweep < MAX_SWEEPS && book().find(orderId, order) && order.remaining() > left;
                    sweep++) {
                place(order.side.opposite(), order.price, ahead(order) + order.remaining() - left, TimeInForce.IOC);
            }
        }

        /** The lots that trade before an order does. */
        private long ahead(OrderImage target) {
            long[] lots = {0};
            boolean[] reached = {false};
            book().visitOrders(target.side, order -> {
                reached[0] |= order.orderId == target.orderId;
                if (!reached[0]) {
                    lots[0] += order.price == target.price ? order.displayed : order.remaining();
                }
            });
            return lots[0];
        }

        /** The house takes the best level and offers the pieces in its place, unless the spread has room for them. */
        List<Long> offer(ClientRequest order, int percent, int pieces) {
            boolean buys = order.side().equals("buy");
            Side other = buys ? Side.SELL : Side.BUY;
            long best = book().bestPrice(other);
            if (best == OrderBook.NO_PRICE
                    || (!order.price().isEmpty()
                            && new BigDecimal(order.price()).compareTo(instrument.price(best)) * (buys ? 1 : -1) < 0)) {
                return List.of();
            }
            long lots = new BigDecimal(order.quantity())
                    .divide(instrument.lot(), 0, RoundingMode.DOWN)
                    .min(BigDecimal.valueOf(OrderRequest.MAX_QUANTITY))
                    .longValue();
            long inside = buys ? book().grid().floor(best - 1) : book().grid().ceil(best + 1);
            boolean hasRoom = inside > 0 && inside != book().bestPrice(other.opposite());
            if (!hasRoom) {
                place(other.opposite(), best, book().bestQuantity(other), TimeInForce.IOC);
            }
            // The last offer restores the level that the house took, so that the fault does not reduce the order's
            // fill.
            return LongStream.concat(split(lots, percent, pieces), hasRoom ? LongStream.empty() : LongStream.of(lots))
                    .mapToObj(piece -> place(other, hasRoom ? inside : best, piece, TimeInForce.GTC))
                    .filter(outcome -> outcome.rejection().isEmpty())
                    .map(CommandOutcome::orderId)
                    .toList();
        }

        private CommandOutcome place(Side side, long price, long lots, TimeInForce timeInForce) {
            return CommandOutcome.of(
                    new Interventions(market).place(id, side == Side.BUY, price, lots, timeInForce), 0);
        }

        private long remaining(long orderId) {
            OrderImage order = new OrderImage();
            return book().find(orderId, order) ? order.remaining() : 0;
        }

        private OrderBook book() {
            return market.view().book(id);
        }
    }
}
