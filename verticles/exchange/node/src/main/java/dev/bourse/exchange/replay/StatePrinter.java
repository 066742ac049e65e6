package dev.bourse.exchange.replay;

import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderVisitor;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.market.csv.Csv;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** Prints the state of an exchange as CSV lines below a heading. Prices are in ticks, quantities in lots. */
final class StatePrinter {
    private final SequencedExchange exchange;
    private final CoreView view;
    private final PrintWriter out;

    StatePrinter(SequencedExchange exchange, PrintWriter out) {
        this.exchange = exchange;
        view = exchange.view();
        this.out = out;
    }

    /** Prints a line with the core's numbers. */
    void summary() {
        out.printf(
                "commands=%d outputs=%d timestamp=%d instruments=%d openOrders=%d stateHash=%016x%n",
                exchange.commandNumber(),
                exchange.outputNumber(),
                view.time(),
                view.instrumentCount(),
                view.openOrders(),
                exchange.coreHash());
        out.flush();
    }

    /** Returns the symbols of all instruments. */
    List<String> instruments() {
        List<String> symbols = new ArrayList<>();
        for (int i = 0; i < view.instrumentCount(); i++) {
            symbols.add(view.instrumentSymbol(view.instrumentId(i)));
        }
        return symbols;
    }

    /**
     * Prints a book: asks, then bids. The best price comes first, and at each price the oldest order. Returns false if
     * the symbol is unknown.
     */
    boolean book(String symbol) {
        int instrument = view.instrumentId(symbol);
        if (instrument < 0) {
            return false;
        }
        OrderBook book = view.book(instrument);
        String last = book.lastPrice() == OrderBook.NO_PRICE ? "none" : Long.toString(book.lastPrice());
        out.println("book " + symbol + " phase=" + book.phase() + " lastPrice=" + last);
        out.println("side,price,orderId,accountId,displayed,remaining,filled,stopPrice");
        OrderVisitor printing = order -> out.println((order.side == Side.SELL ? "ASK" : "BID")
                + (order.stopPrice != 0 ? "-STOP," : ",")
                + order.price
                + ','
                + order.orderId
                + ','
                + order.accountId
                + ','
                + order.displayed
                + ','
                + order.remaining()
                + ','
                + order.filled
                + ','
                + order.stopPrice);
        for (Side side : new Side[] {Side.SELL, Side.BUY}) {
            book.visitOrders(side, printing);
            book.visitWaiting(side, printing);
        }
        out.flush();
        return true;
    }

    /** Prints each account with its balances that are not zero. */
    void accounts() {
        out.println("accountId,status,kyc,openOrders,asset,available,held");
        for (int account = 0; account < view.accountEnd(); account++) {
            if (view.isOpen(account)) {
                account(account);
            }
        }
        out.flush();
    }

    private void account(int account) {
        String head = account + "," + (view.isKilled(account) ? "KILLED" : "OPEN") + ',' + view.kyc(account) + ','
                + view.openOrders(account) + ',';
        boolean any = false;
        for (int i = 0; i < view.assetCount(); i++) {
            int asset = view.assetId(i);
            long available = view.available(account, asset);
            long held = view.held(account, asset);
            if (available != 0 || held != 0) {
                any = true;
                int decimals = view.assetDecimals(asset);
                out.println(head
                        + Csv.cell(view.assetSymbol(asset))
                        + ','
                        + decimal(available, decimals)
                        + ','
                        + decimal(held, decimals));
            }
        }
        if (!any) {
            out.println(head + ",0,0");
        }
    }

    private static String decimal(long units, int decimals) {
        return BigDecimal.valueOf(units, decimals).toPlainString();
    }
}
