package dev.bourse.exchange.book;

import dev.bourse.exchange.matching.AuctionPrice;
import dev.bourse.exchange.matching.TickTable;

/**
 * Computes the price at which a book would clear if its auction ended now. The exchange's own auction gives the same
 * result. Reusable, for one thread.
 */
public final class AuctionIndication extends AuctionPrice {
    /** No price: the book is not crossed, or there is no reference price. */
    public static final long NO_PRICE = Long.MIN_VALUE;

    /**
     * Computes the price for a book.
     *
     * @param referencePrice the last trade's price or a later price set by the operator, or {@link #NO_PRICE}
     * @param lastPrice the last trade's price, or {@link #NO_PRICE}
     * @param grid the allowed prices
     */
    public void find(MarketBook book, long referencePrice, long lastPrice, TickTable grid) {
        long reference = grid.nearest(referencePrice != NO_PRICE ? referencePrice : lastPrice);
        determine(book, reference, grid);
        // Like the auction, give a limit to the market buys that cannot pay the price, and determine it again.
        long tried = 0;
        while (volume != 0 && price > tried && !book.marketBuysCanPay(price)) {
            tried = price;
            determine(book.limitedBelow(tried), reference, grid);
        }
    }

    private void determine(MarketBook book, long reference, TickTable grid) {
        clear();
        int bids = book.levelCount(true);
        int asks = book.levelCount(false);
        if (bids + book.marketQuantity(true) == 0 || asks + book.marketQuantity(false) == 0) {
            return;
        }
        long highest = bids == 0 ? Long.MIN_VALUE : book.price(true, 0);
        long lowest = asks == 0 ? Long.MAX_VALUE : book.price(false, 0);
        if (book.marketQuantity(true) + book.marketQuantity(false) != 0) {
            highest = Math.max(asks == 0 ? highest : Math.max(highest, book.price(false, asks - 1)), reference);
            lowest = bids == 0 ? lowest : Math.min(lowest, book.price(true, bids - 1));
            lowest = reference == NO_PRICE ? lowest : Math.min(lowest, reference);
        }
        if (highest >= lowest) {
            begin(reference != NO_PRICE ? reference : lowest + ((highest - lowest) >>> 1), grid);
            evaluate(book, lowest, highest);
        }
    }

    /** Evaluates all prices from the lowest one upwards: each price with orders, and each range between two of them. */
    private void evaluate(MarketBook book, long lowest, long highest) {
        int buy = 0;
        long demand = book.marketQuantity(true);
        while (buy < book.levelCount(true) && book.price(true, buy) >= lowest) {
            demand += book.total(true, buy++);
        }
        int sell = 0;
        long supply = book.marketQuantity(false);
        long at = lowest;
        while (true) {
            if (sell < book.levelCount(false) && book.price(false, sell) == at) {
                supply += book.total(false, sell++);
            }
            consider(at, at, demand, supply);
            if (buy > 0 && book.price(true, buy - 1) == at) {
                demand -= book.total(true, --buy);
            }
            if (at == highest) {
                return;
            }
            long next = buy == 0 ? highest : book.price(true, buy - 1);
            if (sell < book.levelCount(false)) {
                next = Math.min(next, book.price(false, sell));
            }
            if (next - at > 1) {
                consider(at + 1, next - 1, demand, supply);
            }
            at = next;
        }
    }
}
