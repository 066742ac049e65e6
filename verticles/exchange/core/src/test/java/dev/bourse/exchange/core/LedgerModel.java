package dev.bourse.exchange.core;

import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.protocol.BalanceAdjustedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.FeesSetDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.protocol.TransferType;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.agrona.DirectBuffer;

/**
 * An independent ledger that only follows the outputs and calculates with big integers. It knows the available and held
 * balances of every account. The fee of an order is that of everything it traded, rounded up, minus the fees paid
 * before.
 */
final class LedgerModel implements OutputConsumer {
    record Place(int account, int asset) {}

    record Units(int base, int quote, BigInteger lot, BigInteger tick, BigInteger maker, BigInteger taker) {}

    static final class Order {
        int account;
        boolean buy;
        BigInteger price = BigInteger.ZERO;
        /** The stop leg of a one-cancels-other order that has a limit, otherwise 0. */
        long ocoStop;

        long ocoLimit;
        long activation;
        boolean exit;
        boolean paysInBase;
        BigInteger held = BigInteger.ZERO;
        /** The fee of everything the order traded, in ten thousandths of a unit. */
        BigInteger feeParts = BigInteger.ZERO;

        BigInteger paid = BigInteger.ZERO;
        Units units = new Units(0, 0, BigInteger.ONE, BigInteger.ONE, BigInteger.ZERO, BigInteger.ZERO);
    }

    private static final BigInteger FULL = BigInteger.valueOf(10_000);

    final Map<Place, BigInteger> available = new HashMap<>();
    final Map<Place, BigInteger> held = new HashMap<>();
    final Map<Integer, Units> instruments = new HashMap<>();
    final Map<Integer, BigInteger> deposited = new HashMap<>();
    final Map<Long, Order> orders = new HashMap<>();

    private final Set<Integer> withReceivedFees = new HashSet<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final ExecutedDecoder executed = new ExecutedDecoder();
    private final OrderCancelledDecoder cancelled = new OrderCancelledDecoder();
    private final OrderReplacedDecoder replaced = new OrderReplacedDecoder();
    private final FeesSetDecoder feesSet = new FeesSetDecoder();
    private final OrderOptionsSetDecoder optionsSet = new OrderOptionsSetDecoder();
    private final BalanceAdjustedDecoder adjusted = new BalanceAdjustedDecoder();
    private long acceptedQuantity;
    private long acceptedHeld;
    private final TransferChangedDecoder transferChanged = new TransferChangedDecoder();

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        header.wrap(buffer, offset);
        switch (header.templateId()) {
            case TransferChangedDecoder.TEMPLATE_ID ->
                transfer(transferChanged.wrapAndApplyHeader(buffer, offset, header));
            case BalanceAdjustedDecoder.TEMPLATE_ID -> adjust(adjusted.wrapAndApplyHeader(buffer, offset, header));
            case OrderAcceptedDecoder.TEMPLATE_ID -> accept(accepted.wrapAndApplyHeader(buffer, offset, header));
            case ExecutedDecoder.TEMPLATE_ID -> execute(executed.wrapAndApplyHeader(buffer, offset, header));
            case OrderCancelledDecoder.TEMPLATE_ID -> {
                long orderId =
                        cancelled.wrapAndApplyHeader(buffer, offset, header).orderId();
                end(orderId, order(orderId));
            }
            case OrderOptionsSetDecoder.TEMPLATE_ID -> {
                Order order = order(
                        optionsSet.wrapAndApplyHeader(buffer, offset, header).orderId());
                order.ocoStop = optionsSet.ocoStopPrice();
                order.ocoLimit = optionsSet.ocoLimitPrice();
                order.activation = optionsSet.activationPrice();
                order.exit = optionsSet.parentId() != 0 || optionsSet.reduceOnly() == Flag.YES;
                holdAccepted(order);
            }
            case OrderAdjustedDecoder.TEMPLATE_ID ->
                restate(new OrderAdjustedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case FeesSetDecoder.TEMPLATE_ID -> change(feesSet.wrapAndApplyHeader(buffer, offset, header));
            case OrderReplacedDecoder.TEMPLATE_ID -> replace(replaced.wrapAndApplyHeader(buffer, offset, header));
            default -> {}
        }
    }

    private void transfer(TransferChangedDecoder event) {
        BigInteger amount = BigInteger.valueOf(event.amount());
        boolean withdrawal = event.transferType() == TransferType.WITHDRAWAL;
        switch (event.state()) {
            case REQUESTED -> holdWithdrawal(event, withdrawal ? amount : BigInteger.ZERO);
            case REFUSED, CANCELLED, FAILED -> holdWithdrawal(event, withdrawal ? amount.negate() : BigInteger.ZERO);
            case PAID -> {
                boolean wasHeld = withdrawal && event.correctedId() == 0;
                BigInteger change = withdrawal ? amount.negate() : amount;
                add(wasHeld ? held : available, event.accountId(), event.assetId(), change);
                deposited.merge(event.assetId(), change, BigInteger::add);
            }
            case APPROVED, SENT, NULL_VAL -> {}
        }
    }

    /** Believes the amount and the new held part, so that the available part is still checked. */
    private void adjust(BalanceAdjustedDecoder event) {
        BigInteger amount = BigInteger.valueOf(event.amount());
        BigInteger more = BigInteger.valueOf(event.held())
                .subtract(held.getOrDefault(new Place(event.accountId(), event.assetId()), BigInteger.ZERO));
        add(held, event.accountId(), event.assetId(), more);
        add(available, event.accountId(), event.assetId(), amount.subtract(more));
        switch (event.cause()) {
            case SPLIT, FRACTION, DIVIDEND -> deposited.merge(event.assetId(), amount, BigInteger::add);
            default -> {}
        }
    }

    private void holdWithdrawal(TransferChangedDecoder event, BigInteger more) {
        add(available, event.accountId(), event.assetId(), more.negate());
        add(held, event.accountId(), event.assetId(), more);
    }

    /** Sets the fees of new orders. Each order keeps the fees with which it was accepted. */
    private void change(FeesSetDecoder event) {
        if (event.feeAsset() == FeeAsset.RECEIVED) {
            withReceivedFees.add(event.instrumentId());
        } else {
            withReceivedFees.remove(event.instrumentId());
        }
        Units old = units(event.instrumentId());
        instruments.put(
                event.instrumentId(),
                new Units(
                        old.base,
                        old.quote,
                        old.lot,
                        old.tick,
                        BigInteger.valueOf(event.makerFeeBps()),
                        BigInteger.valueOf(event.takerFeeBps())));
    }

    private void accept(OrderAcceptedDecoder event) {
        Order order = new Order();
        order.account = event.accountId();
        order.buy = event.side() == Side.BUY;
        order.price = BigInteger.valueOf(event.price());
        order.units = units(event.instrumentId());
        order.paysInBase = order.buy && withReceivedFees.contains(event.instrumentId());
        orders.put(event.orderId(), order);
        acceptedQuantity = event.quantity();
        acceptedHeld = event.held();
        if (event.hasOptions() == Flag.NO) {
            holdAccepted(order);
        }
    }

    private void holdAccepted(Order order) {
        boolean byFormula = order.buy ? order.price.signum() != 0 : !(order.exit && acceptedHeld == 0);
        hold(order, byFormula ? required(order, acceptedQuantity) : BigInteger.valueOf(acceptedHeld));
        if (order.held.longValueExact() != acceptedHeld) {
            throw new AssertionError("held " + acceptedHeld + ", must be " + order.held);
        }
    }

    private void execute(ExecutedDecoder event) {
        Order order = order(event.orderId());
        Units units = order.units;
        BigInteger lots = BigInteger.valueOf(event.quantity());
        BigInteger value = lots.multiply(BigInteger.valueOf(event.price())).multiply(units.tick);
        BigInteger bps = switch (event.liquidity()) {
            case MAKER, AUCTION -> units.maker;
            case TAKER -> units.taker;
            case NULL_VAL -> throw new AssertionError("no liquidity in " + event);
        };
        order.feeParts = order.feeParts.add(bps.multiply(order.paysInBase ? lots.multiply(units.lot) : value));
        BigInteger due = roundUp(order.feeParts).subtract(order.paid);
        order.paid = order.paid.add(due);
        BigInteger baseFee = order.paysInBase ? due : BigInteger.ZERO;
        BigInteger fee = due.subtract(baseFee);
        if (value.longValueExact() != event.value()
                || fee.longValueExact() != event.fee()
                || baseFee.longValueExact() != event.baseFee()) {
            throw new AssertionError("value " + value + " and fee " + due + " expected in " + event);
        }
        if (order.buy) {
            BigInteger cost = value.add(fee);
            BigInteger left =
                    order.price.signum() == 0 ? order.held.subtract(cost) : required(order, event.remaining());
            add(available, order.account, units.quote, cost.negate());
            hold(order, left);
            add(available, order.account, units.base, lots.multiply(units.lot).subtract(baseFee));
        } else {
            add(available, order.account, units.base, lots.multiply(units.lot).negate());
            hold(order, required(order, event.remaining()));
            add(available, order.account, units.quote, value.subtract(fee));
        }
        add(available, 0, units.quote, fee);
        add(available, 0, units.base, baseFee);
        if (event.remaining() != 0 && order.held.longValueExact() != event.held()) {
            throw new AssertionError("held " + event.held() + ", must be " + order.held);
        }
        if (event.remaining() == 0) {
            end(event.orderId(), order);
        }
    }

    private void restate(OrderAdjustedDecoder event) {
        Order order = order(event.orderId());
        order.ocoStop = event.stopPrice();
        order.ocoLimit = event.ocoLimitPrice();
        order.price = BigInteger.valueOf(event.price());
        if (order.buy ? event.price() != 0 : order.held.signum() != 0) {
            hold(order, required(order, event.remaining()));
        }
    }

    private void replace(OrderReplacedDecoder event) {
        Order order = order(event.orderId());
        boolean hasStopLeg = order.ocoLimit != 0 && event.stopPrice() != 0 && event.stopPrice() != order.activation;
        order.ocoLimit = hasStopLeg ? order.ocoLimit + event.stopPrice() - order.ocoStop : 0;
        order.ocoStop = event.stopPrice();
        order.price = BigInteger.valueOf(event.price());
        // A suspended exit holds no shares.
        boolean byFormula = order.buy ? event.price() != 0 : !(order.exit && event.held() == 0);
        hold(order, byFormula ? required(order, event.remaining()) : BigInteger.valueOf(event.held()));
    }

    private void end(long orderId, Order order) {
        hold(order, BigInteger.ZERO);
        orders.remove(orderId);
    }

    /** Sets the held amount of an order. The difference comes from the available balance or returns to it. */
    private void hold(Order order, BigInteger amount) {
        int asset = order.buy ? order.units.quote : order.units.base;
        BigInteger more = amount.subtract(order.held);
        add(available, order.account, asset, more.negate());
        add(held, order.account, asset, more);
        order.held = amount;
    }

    private static BigInteger required(Order order, long lots) {
        BigInteger quantity = BigInteger.valueOf(lots);
        if (!order.buy) {
            return quantity.multiply(order.units.lot);
        }
        BigInteger value = quantity.multiply(order.price.max(BigInteger.valueOf(order.ocoLimit)))
                .multiply(order.units.tick);
        BigInteger bps = order.units.maker.max(order.units.taker);
        BigInteger rest = order.feeParts.subtract(order.paid.multiply(FULL));
        return order.paysInBase ? value : value.add(roundUp(value.multiply(bps).add(rest)));
    }

    private static BigInteger roundUp(BigInteger parts) {
        return parts.add(FULL).subtract(BigInteger.ONE).divide(FULL);
    }

    private Order order(long orderId) {
        Order order = orders.get(orderId);
        if (order == null) {
            throw new AssertionError("output about unknown order " + orderId);
        }
        return order;
    }

    private Units units(int instrumentId) {
        Units units = instruments.get(instrumentId);
        if (units == null) {
            throw new AssertionError("output about unknown instrument " + instrumentId);
        }
        return units;
    }

    private static void add(Map<Place, BigInteger> amounts, int account, int asset, BigInteger change) {
        amounts.merge(new Place(account, asset), change, BigInteger::add);
    }
}
