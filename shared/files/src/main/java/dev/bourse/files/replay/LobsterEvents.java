package dev.bourse.files.replay;

import dev.bourse.files.LobsterReader;
import dev.bourse.files.NumberedLines;
import dev.bourse.files.replay.ShadowBook.Order;
import dev.bourse.files.replay.ShadowBook.Quote;
import dev.bourse.market.replay.BookEvent.Status;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads one day of one stock from LOBSTER. Its messages cover only the best levels, so orders come and go unseen. The
 * orderbook file has the sizes of these levels after each message, and corrects the book.
 */
final class LobsterEvents {
    private final ShadowMarket market;
    private final ShadowBook book;
    private final LobsterReader reader;

    LobsterEvents(ShadowMarket market, String symbol, LobsterReader reader) {
        this.market = market;
        this.book = market.book(symbol, ShadowMarket.Notation.US_STOCK);
        this.reader = reader;
    }

    void read(long midnight) throws IOException {
        for (boolean first = true; reader.next(); first = false) {
            try {
                market.at(midnight + reader.nanoOfDay() / 1_000, 0);
                if (first) {
                    closeOverNight(midnight);
                    book.clear();
                }
                apply();
                if (reader.levels() > 0) {
                    showLevels();
                }
            } catch (IllegalArgumentException damaged) {
                throw NumberedLines.damage(reader.line(), damaged);
            }
        }
    }

    private void closeOverNight(long midnight) {
        if (book.lastTime() > 0 && book.lastTime() < midnight) {
            market.statuses.tell(book.symbol, book.lastTime() + 1, Status.CLOSED);
            market.statuses.tell(book.symbol, market.time(), Status.CONTINUOUS);
        }
    }

    private void apply() {
        switch (reader.type()) {
            case SUBMIT -> book.add(reader.orderId(), reader.isBuy(), reader.price(), reader.size());
            case CANCEL, DELETE, EXECUTE -> change();
            case EXECUTE_HIDDEN -> market.omit(Omission.HIDDEN_TRADE);
            case CROSS -> market.omit(Omission.AUCTION_TRADE);
            case HALT -> {
                Status resumed = reader.price() == 0 ? Status.PRE_OPEN : Status.CONTINUOUS;
                market.statuses.tell(book.symbol, market.time(), reader.price() < 0 ? Status.HALTED : resumed);
            }
        }
    }

    private void change() {
        boolean executes = reader.type() == LobsterReader.Type.EXECUTE;
        Order order = book.find(reader.orderId());
        if (reader.levels() > 0 && (order == null || order.size < reader.size())) {
            // The order's arrival was not recorded, or an earlier correction removed it on the assumption that it had
            // left.
            if (executes) {
                book.trade(!reader.isBuy(), reader.price(), reader.size());
            }
        } else if (order == null) {
            market.omit(Omission.UNKNOWN_ORDER);
        } else if (executes) {
            book.executeAsFirst(order, reader.size());
        } else {
            book.reduce(order, reader.type() == LobsterReader.Type.DELETE ? order.size : reader.size());
        }
    }

    private void showLevels() {
        long bid = reader.bidPrice(0);
        if (bid != LobsterReader.NO_PRICE && bid >= reader.askPrice(0)) {
            market.omit(Omission.CROSSED_LEVELS);
            return;
        }
        Map<Quote, Long> best = new LinkedHashMap<>();
        for (int level = 0; level < reader.levels(); level++) {
            if (reader.bidSize(level) > 0) {
                best.put(new Quote(true, reader.bidPrice(level)), reader.bidSize(level));
            }
            if (reader.askSize(level) > 0) {
                best.put(new Quote(false, reader.askPrice(level)), reader.askSize(level));
            }
        }
        book.showBest(best, reader.levels());
    }
}
