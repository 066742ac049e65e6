package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.AllCancelledDecoder;
import dev.bourse.exchange.protocol.AllocatedDecoder;
import dev.bourse.exchange.protocol.AllocationChangedDecoder;
import dev.bourse.exchange.protocol.BalanceAdjustedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.OrderTermsChangedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.session.Messages;
import java.nio.ByteOrder;
import java.util.Collection;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.jspecify.annotations.Nullable;

/**
 * The members whose orders, balances and events a member model tracks. A member is a firm, or an account without one,
 * and is named by that number. The model skips the outputs of all other accounts after reading their account number.
 * Not thread-safe.
 */
public final class TrackedMembers {
    private static final ByteOrder ORDER = MessageHeaderDecoder.BYTE_ORDER;
    /** Stands for the account of an output that every model applies. */
    private static final int MARKET = -1;
    /** Stands for the account of an output that only the full model needs. */
    private static final int UNUSED = -2;
    /** Stands for the account of an output that names only an order, which this model does not have. */
    private static final int UNKNOWN = -3;

    private final ReadModel model;
    private final IntHashSet tracked = new IntHashSet();
    private boolean tracksNew;
    private @Nullable MemberLoad load;

    TrackedMembers(ReadModel model) {
        this.model = model;
    }

    /** Whether the model has the complete current state of an account or a firm. */
    public boolean tracks(int account) {
        return tracked.contains(model.holderOf(account));
    }

    /** The tracked members. */
    public List<Integer> list() {
        return tracked.stream().filter(id -> model.holderOf(id) == id).toList();
    }

    /** Sets whether each new account is tracked from its opening, as a drop copy of the whole market needs. */
    public void trackNewAccounts(boolean enabled) {
        tracksNew = enabled;
    }

    /** Starts buffering the outputs of members that are not tracked. Only one load can be open at a time. */
    public MemberLoad load(Collection<Integer> members) {
        assert load == null && members.stream().noneMatch(this::tracks) : "a member is loaded once";
        load = new MemberLoad(model, members);
        return load;
    }

    /** Stops tracking a member, and frees its state. */
    public void drop(int member) {
        tracked.remove(member);
        model.account(member).ifPresent(model.history::removeAll);
        MemberState.accountsOf(model, member).forEach(Account::clear);
    }

    /** Ends the load. The model has the members' events from now on, and the full model has the earlier ones. */
    void onLoaded(List<Integer> members) {
        load = null;
        for (int member : members) {
            tracked.add(member);
            MemberState.accountsOf(model, member).forEach(account -> account.since = model.applied);
        }
    }

    void onOpened(int account) {
        if (tracksNew && (load == null || !load.covers(account))) {
            tracked.add(account);
        }
    }

    /** Returns true if the model does not apply an output. */
    boolean skips(DirectBuffer buffer, int offset, int length) {
        int template = Messages.templateId(buffer, offset);
        if (template == ExecutedDecoder.TEMPLATE_ID) {
            // Margin is valued at the last price, whoever has traded.
            int block = offset + Messages.HEADER;
            model.instrumentOf(buffer.getInt(block + ExecutedDecoder.instrumentIdEncodingOffset(), ORDER))
                    .executedAt(buffer.getLong(block + ExecutedDecoder.priceEncodingOffset(), ORDER));
        } else if (template == TicksSetDecoder.TEMPLATE_ID && load != null) {
            load.invalidate();
        }
        int account = accountOf(buffer, offset);
        if (account == MARKET || (account >= 0 && tracks(account))) {
            return false;
        }
        if (load != null && (account == UNKNOWN || load.covers(account))) {
            load.buffer(buffer, offset, length);
        }
        return true;
    }

    /** The account that an output changes, or a negative number. */
    int accountOf(DirectBuffer buffer, int offset) {
        int block = offset + Messages.HEADER;
        int template = Messages.templateId(buffer, offset);
        return switch (template) {
            case OrderRestedDecoder.TEMPLATE_ID, AllCancelledDecoder.TEMPLATE_ID, RejectedDecoder.TEMPLATE_ID -> UNUSED;
            case OrderOptionsSetDecoder.TEMPLATE_ID ->
                ownerOf(buffer.getLong(block + OrderOptionsSetDecoder.orderIdEncodingOffset(), ORDER));
            case OrderTermsChangedDecoder.TEMPLATE_ID ->
                ownerOf(buffer.getLong(block + OrderTermsChangedDecoder.orderIdEncodingOffset(), ORDER));
            default -> {
                int field = accountOffset(template);
                yield field == MARKET ? MARKET : buffer.getInt(block + field, ORDER);
            }
        };
    }

    private int ownerOf(long orderId) {
        Order order = model.history.open.get(orderId);
        return order == null ? UNKNOWN : order.account;
    }

    /** Lists the outputs that change nothing but one account's orders and balances. */
    private static int accountOffset(int template) {
        return switch (template) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> OrderAcceptedDecoder.accountIdEncodingOffset();
            case ExecutedDecoder.TEMPLATE_ID -> ExecutedDecoder.accountIdEncodingOffset();
            case OrderCancelledDecoder.TEMPLATE_ID -> OrderCancelledDecoder.accountIdEncodingOffset();
            case OrderReplacedDecoder.TEMPLATE_ID -> OrderReplacedDecoder.accountIdEncodingOffset();
            case OrderTriggeredDecoder.TEMPLATE_ID -> OrderTriggeredDecoder.accountIdEncodingOffset();
            case OrderAdjustedDecoder.TEMPLATE_ID -> OrderAdjustedDecoder.accountIdEncodingOffset();
            case TransferChangedDecoder.TEMPLATE_ID -> TransferChangedDecoder.accountIdEncodingOffset();
            case BalanceAdjustedDecoder.TEMPLATE_ID -> BalanceAdjustedDecoder.accountIdEncodingOffset();
            case AllocationChangedDecoder.TEMPLATE_ID -> AllocationChangedDecoder.accountIdEncodingOffset();
            case AllocatedDecoder.TEMPLATE_ID -> AllocatedDecoder.accountIdEncodingOffset();
            default -> MARKET;
        };
    }
}
