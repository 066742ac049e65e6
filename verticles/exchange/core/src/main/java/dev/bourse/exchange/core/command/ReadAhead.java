package dev.bourse.exchange.core.command;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.table.ClientIds;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.CancelOrderDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.PlaceOrderDecoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsDecoder;
import dev.bourse.exchange.protocol.ReplaceOrderDecoder;
import dev.bourse.exchange.protocol.ReplaceOrderWithKeyDecoder;
import dev.bourse.exchange.risk.Exposures;
import org.agrona.DirectBuffer;

/**
 * Reads the data of later commands into the CPU cache. A command spends most of its time waiting for memory, one record
 * after another. This class reads the records of several commands at the same time. It does this in three steps: the
 * records that the commands name, the records that these refer to, and the records that those refer to. Changes no
 * state. Not thread-safe.
 */
public final class ReadAhead {
    /** Maximum number of commands that are read ahead. */
    static final int MAX_COMMANDS = 64;

    /** Maximum number of resting orders that are read for a new order. */
    private static final int MAX_MAKERS = 4;

    private final Accounts accounts;
    private final Exposures exposures;
    private final Instruments instruments;
    private final ClientIds clientOrderIds;
    private final OrderStore store;
    private final OrderRecords orders;

    private final Ledger ledger;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PlaceOrderDecoder place = new PlaceOrderDecoder();
    private final CancelOrderDecoder cancel = new CancelOrderDecoder();
    private final ReplaceOrderDecoder replace = new ReplaceOrderDecoder();

    // Data of the place commands.
    private final int[] accountIds = new int[MAX_COMMANDS];
    private final int[] addresses = new int[MAX_COMMANDS];
    private final int[] holdings = new int[MAX_COMMANDS];
    private final int[] levels = new int[MAX_COMMANDS];
    private final CoreInstrument[] placedIn = new CoreInstrument[MAX_COMMANDS];
    private final long[] hashes = new long[MAX_COMMANDS];
    private final long[] prices = new long[MAX_COMMANDS];
    private final long[] quantities = new long[MAX_COMMANDS];
    private final Side[] sides = new Side[MAX_COMMANDS];
    private int placeCount;

    /** Numbers of open orders: first those that commands name, then those that new orders will trade with. */
    private final int[] orderNumbers = new int[MAX_COMMANDS * (MAX_MAKERS + 1) + 1];
    /** For the orders that new orders will trade with: the index of the place command. */
    private final int[] takers = new int[orderNumbers.length];

    private int orderCount;

    /** Hashes of the client order ids by which commands name an order. */
    private final long[] searchedIds = new long[MAX_COMMANDS];

    private final ClientId id = new ClientId();
    private int searchCount;

    public ReadAhead(CoreTables tables) {
        this.accounts = tables.accounts;
        this.exposures = tables.exposures;
        this.instruments = tables.instruments;
        this.clientOrderIds = tables.clientOrderIds;
        this.store = tables.store;
        this.orders = tables.orders;
        ledger = accounts.ledger();
    }

    /** Notes the accounts and orders that a command names. */
    public void read(DirectBuffer buffer, int offset, int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH + CancelOrderDecoder.BLOCK_LENGTH
                || placeCount == MAX_COMMANDS
                || orderCount + searchCount == MAX_COMMANDS) {
            return;
        }
        header.wrap(buffer, offset);
        int at = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        int blockLength = header.blockLength();
        int version = header.version();
        switch (header.templateId()) {
            case PlaceOrderDecoder.TEMPLATE_ID, PlaceOrderWithOptionsDecoder.TEMPLATE_ID -> {
                if (length >= MessageHeaderDecoder.ENCODED_LENGTH + PlaceOrderDecoder.BLOCK_LENGTH) {
                    place(place.wrap(buffer, at, blockLength, version));
                }
            }
            case CancelOrderDecoder.TEMPLATE_ID -> {
                cancel.wrap(buffer, at, blockLength, version);
                order(cancel.orderId(), buffer, at + CancelOrderDecoder.clientOrderIdEncodingOffset());
            }
            case ReplaceOrderDecoder.TEMPLATE_ID, ReplaceOrderWithKeyDecoder.TEMPLATE_ID -> {
                replace.wrap(buffer, at, blockLength, version);
                order(replace.orderId(), buffer, at + ReplaceOrderDecoder.clientOrderIdEncodingOffset());
            }
            default -> {}
        }
    }

    /**
     * Reads all noted records. The result has no meaning, but returning it prevents the compiler from removing the
     * reads.
     */
    public long readNoted() {
        long sum = addSearchedOrders();
        for (int i = 0; i < orderCount; i++) {
            sum += store.readAhead(orderNumbers[i]);
        }
        for (int i = 0; i < placeCount; i++) {
            int account = accounts.find(accountIds[i]);
            addresses[i] = account;
            sum += ledger.readAccountAhead(account) + ledger.get(account + Ledger.HOLDINGS);
        }
        for (int i = 0; i < placeCount; i++) {
            holdings[i] = exposures.guess(accountIds[i], placedIn[i].holding);
        }
        int makers = orderCount;
        for (int i = 0; i < placeCount; i++) {
            levels[i] = placedIn[i].book.preview().guessLevel(sides[i], prices[i]);
            int maker = placedIn[i].book.preview().firstMatch(sides[i], prices[i]);
            if (maker >= 0) {
                sum += store.readAhead(maker);
                takers[makers] = i;
                orderNumbers[makers++] = maker;
            }
        }
        for (int i = 0; i < placeCount; i++) {
            sum += ledger.readHoldingAhead(holdings[i]) + clientOrderIds.readAhead(hashes[i]);
        }
        for (int i = 0; i < placeCount; i++) {
            sum += store.readTailAhead(levels[i]) + orders.readLinksAhead(accounts.newestOrder(addresses[i]));
        }
        sum += clientOrderIds.readRoomAhead(placeCount);
        int from = orderCount;
        for (int round = 1; round < MAX_MAKERS && from < makers; round++) {
            int to = makers;
            makers = addNextMakers(from, to);
            from = to;
        }
        for (int i = 0; i < makers; i++) {
            sum += readRecordsOf(orderNumbers[i]);
        }
        placeCount = 0;
        orderCount = 0;
        return sum;
    }

    /** Adds the next orders in priority after those that will be filled, and returns the new number of orders. */
    private int addNextMakers(int from, int to) {
        int end = to;
        for (int i = from; i < to; i++) {
            int taker = takers[i];
            quantities[taker] -= store.open(orderNumbers[i]);
            if (quantities[taker] > 0) {
                int next = placedIn[taker].book.preview().nextByPriority(sides[taker].opposite(), orderNumbers[i]);
                if (next >= 0) {
                    orderNumbers[end] = next;
                    takers[end++] = taker;
                }
            }
        }
        return end;
    }

    private void place(PlaceOrderDecoder order) {
        CoreInstrument instrument = instruments.find(order.instrumentId());
        if (instrument != null) {
            int i = placeCount++;
            accountIds[i] = order.accountId();
            if (placedIn[i] != instrument) {
                placedIn[i] = instrument;
            }
            hashes[i] = hash(order.buffer(), order.offset() + PlaceOrderDecoder.clientOrderIdEncodingOffset());
            prices[i] = order.price();
            quantities[i] = order.quantity();
            sides[i] = order.sideRaw() == 0 ? Side.BUY : Side.SELL;
        }
    }

    private void order(long orderId, DirectBuffer buffer, int clientOrderIdAt) {
        if (orderId != CancelOrderDecoder.orderIdNullValue()) {
            orderNumbers[orderCount++] = (int) orderId & OrderRecords.MAX_NUMBER;
        } else {
            searchedIds[searchCount++] = hash(buffer, clientOrderIdAt);
        }
    }

    private long hash(DirectBuffer buffer, int at) {
        id.read(buffer, at);
        return clientOrderIds.hash(id);
    }

    /** Adds the orders that the client order ids most likely belong to. */
    private long addSearchedOrders() {
        long sum = 0;
        for (int i = 0; i < searchCount; i++) {
            sum += clientOrderIds.readAhead(searchedIds[i]);
        }
        for (int i = 0; i < searchCount; i++) {
            orderNumbers[orderCount++] = clientOrderIds.guess(searchedIds[i]);
        }
        searchCount = 0;
        return sum;
    }

    private long readRecordsOf(int order) {
        if (order >= orders.end() || !orders.isOpen(order)) {
            return 0;
        }
        return orders.readAhead(order);
    }
}
