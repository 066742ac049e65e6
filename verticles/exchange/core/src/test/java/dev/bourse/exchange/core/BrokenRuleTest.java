package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.ReplaceOrderEncoder;
import dev.bourse.exchange.risk.BrokenRule;
import dev.bourse.exchange.risk.OrderRule;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BrokenRuleTest {
    /**
     * Each order is a limit buy of 10 unless it says otherwise, and a change of it follows after {@code >}. Prices are
     * in cents. The last one is 100.00, except in a new instrument.
     */
    private static final String CASES = """
        PRICE=-1 | price: The price -0.01 must be above 0
        ORDER_TYPE=LIMIT | price: A limit order requires a price
        PRICE=9900 QUANTITY=0 | quantity: The quantity must be above 0
        ORDER_TYPE=STOP STOP_PRICE=10100 | price: A buy stop requires a maximum price unless it is reduce-only
        ORDER_TYPE=MARKET PRICE=9900 | price: A market order cannot have a limit price
        SIDE=SELL ORDER_TYPE=STOP TIME_IN_FORCE=IOC PRICE=9900 | price: A sell stop cannot have a limit price
        TIME_IN_FORCE=FOK_BUDGET PRICE=9900 | price: A budget order cannot have a limit price
        PRICE=9900 STOP_PRICE=10100 | stopPrice: A limit order cannot have a stop price
        SIDE=SELL ORDER_TYPE=STOP TIME_IN_FORCE=IOC | stopPrice: A stop order requires a stop price
        ORDER_TYPE=MARKET | \
            timeInForce: The time in force of a market order must be ioc, fok, opg, cls or gfa, but is gtc
        ORDER_TYPE=STOP_LIMIT PRICE=10200 STOP_PRICE=10100 TIME_IN_FORCE=FOK | \
            timeInForce: The time in force of a stop-limit order must be gtc, day, gtd or ioc, but is fok
        PRICE=9900 DISPLAY_QUANTITY=11 | displayQuantity: The displayed quantity 11 must be at most the quantity, 10
        SIDE=SELL ORDER_TYPE=STOP STOP_PRICE=9900 DISPLAY_QUANTITY=1 | \
            displayQuantity: A stop order cannot be an iceberg
        ORDER_TYPE=MARKET TIME_IN_FORCE=IOC DISPLAY_QUANTITY=1 | \
            displayQuantity: An order with time in force ioc cannot be an iceberg
        SIDE=SELL ORDER_TYPE=STOP TIME_IN_FORCE=IOC STOP_PRICE=9900 MINIMUM_QUANTITY=1 | \
            minimumQuantity: A stop order cannot have a minimum quantity
        PRICE=9900 TIME_IN_FORCE=CLS MINIMUM_QUANTITY=1 | \
            minimumQuantity: An order with time in force cls cannot have a minimum quantity
        ORDER_TYPE=STOP_LIMIT PRICE=10200 STOP_PRICE=10100 POST_ONLY=1 | \
            postOnly: A stop-limit order cannot be post-only
        PRICE=9900 TIME_IN_FORCE=IOC POST_ONLY=1 | postOnly: An order with time in force ioc cannot be post-only
        PRICE=9900 MINIMUM_QUANTITY=1 POST_ONLY=1 | postOnly: An order with a minimum quantity cannot be post-only
        PRICE=9900 EXPIRE_TIME=9000000 | expireTime: An order with time in force gtc cannot have an expire time
        SIDE=SELL ORDER_TYPE=STOP TIME_IN_FORCE=IOC STOP_PRICE=9900 EXPIRE_TIME=9000000 | \
            expireTime: An IOC stop order cannot have an expire time
        PRICE=9900 TIME_IN_FORCE=GTD | expireTime: A gtd order requires an expire time
        PRICE=9900 TIME_IN_FORCE=GTD EXPIRE_TIME=1000000 | expireTime: The expire time 1970-01-01T00:00:01Z has passed
        TIME_IN_FORCE=FOK_BUDGET | funds: A budget order requires funds above 0
        PRICE=9900 FUNDS=1 | funds: A limit order cannot have funds
        SIDE=SELL ORDER_TYPE=MARKET TIME_IN_FORCE=IOC FUNDS=1 | funds: A market sell cannot have funds
        PRICE=9900 AMOUNT=500 | amount: An order cannot have both an amount and a quantity
        QUANTITY=0 TIME_IN_FORCE=FOK_BUDGET AMOUNT=500 | amount: A budget order requires a quantity
        QUANTITY=0 ORDER_TYPE=MARKET TIME_IN_FORCE=FOK AMOUNT=500 | \
            amount: A fill-or-kill market order requires a quantity
        QUANTITY=0 ORDER_TYPE=MARKET TIME_IN_FORCE=IOC AMOUNT=500 MINIMUM_QUANTITY=1 | \
            minimumQuantity: A market order for an amount cannot have a minimum quantity
        QUANTITY=0 ORDER_TYPE=MARKET TIME_IN_FORCE=IOC AMOUNT=500 | \
            amount: The amount 5.00 is less than one lot at the prices in the book
        QUANTITY=0 PRICE=9900 AMOUNT=500 | amount: The amount 5.00 is less than one lot at the order's price
        ORDER_TYPE=MARKET TIME_IN_FORCE=IOC OCO_STOP_PRICE=10100 | orderType: A market order cannot be one-cancels-other
        PRICE=9900 OCO_STOP_PRICE=10100 TIME_IN_FORCE=IOC | \
            timeInForce: The time in force of a one-cancels-other order must be gtc, day or gtd, but is ioc
        PRICE=9900 OCO_STOP_PRICE=10100 DISPLAY_QUANTITY=2 | \
            displayQuantity: A one-cancels-other order cannot be an iceberg
        PRICE=9900 OCO_STOP_PRICE=9800 | stopPrice: The stop price 98.00 must be above the limit, 99.00
        SIDE=SELL PRICE=10500 OCO_STOP_PRICE=10100 | \
            stopPrice: The stop price 101.00 must be below the last price, 100.00
        PRICE=9900 OCO_LIMIT_PRICE=9900 | stopLimitPrice: Only a one-cancels-other order can have a stop limit
        PRICE=9900 OCO_STOP_PRICE=10100 | \
            stopLimitPrice: A one-cancels-other buy requires a stop limit price unless it is reduce-only
        PRICE=9900 OCO_STOP_PRICE=10100 OCO_LIMIT_PRICE=20000 | \
            stopLimitPrice: The stop limit 200.00 is too far from the stop price, 101.00
        PRICE=9900 TRAILING_BPS=100 | trailingBps: A limit order cannot be a trailing stop
        SIDE=SELL ORDER_TYPE=STOP TIME_IN_FORCE=IOC TRAILING_BPS=100 TRAILING_DISTANCE=1 | \
            trailingBps: A stop cannot trail both by a distance and by basis points
        SIDE=SELL ORDER_TYPE=STOP TIME_IN_FORCE=IOC TRAILING_BPS=6000 | \
            trailingBps: The trail in basis points 6000 must be at most 5000
        SIDE=SELL ORDER_TYPE=STOP TIME_IN_FORCE=IOC TRAILING_DISTANCE=20000 | \
            trailingDistance: The trail is so wide that the stop price would not be above 0
        new: SIDE=SELL ORDER_TYPE=STOP TIME_IN_FORCE=IOC TRAILING_DISTANCE=1 | \
            stopPrice: A trailing stop requires a stop price until the instrument has a last price
        PRICE=9900 OCO_STOP_PRICE=10100 TAKE_PROFIT_PRICE=11000 | \
            takeProfitPrice: A one-cancels-other order cannot have a bracket
        SIDE=SELL PRICE=9900 TAKE_PROFIT_PRICE=9800 | \
            takeProfitPrice: A sell can have a bracket only if it is a short sale
        PRICE=9900 STOP_LOSS_LIMIT_PRICE=9000 | stopLossLimitPrice: A stop-loss limit price requires a stop loss
        ORDER_TYPE=MARKET TIME_IN_FORCE=IOC STOP_LOSS_PRICE=10010 | \
            stopLossPrice: The stop loss 100.10 must be below the last price, 100.00
        ORDER_TYPE=MARKET TIME_IN_FORCE=IOC TAKE_PROFIT_PRICE=9990 | \
            takeProfitPrice: The take profit 99.90 must be above the last price, 100.00
        ORDER_TYPE=STOP_LIMIT PRICE=10200 STOP_PRICE=10100 STOP_LOSS_PRICE=10100 | \
            stopLossPrice: The stop loss 101.00 must be below the stop price, 101.00
        ORDER_TYPE=STOP_LIMIT PRICE=10200 STOP_PRICE=10100 TAKE_PROFIT_PRICE=10100 | \
            takeProfitPrice: The take profit 101.00 must be above the stop price, 101.00
        PRICE=9900 STOP_LOSS_PRICE=9000 TAKE_PROFIT_PRICE=9800 | \
            takeProfitPrice: The take profit 98.00 must be above the limit, 99.00
        SIDE=SELL SELL_SHORT=1 PRICE=9900 TAKE_PROFIT_PRICE=9950 | \
            takeProfitPrice: The take profit 99.50 must be below the limit, 99.00
        SIDE=SELL SELL_SHORT=1 PRICE=9900 STOP_LOSS_PRICE=9800 STOP_LOSS_LIMIT_PRICE=9900 | \
            stopLossPrice: The stop loss 98.00 must be above the limit, 99.00
        new: ORDER_TYPE=MARKET TIME_IN_FORCE=IOC STOP_LOSS_PRICE=9900 TAKE_PROFIT_PRICE=9800 | \
            stopLossPrice: The stop loss 99.00 must be below the take profit, 98.00
        new: SIDE=SELL SELL_SHORT=1 ORDER_TYPE=MARKET TIME_IN_FORCE=IOC STOP_LOSS_PRICE=1 \
        STOP_LOSS_LIMIT_PRICE=1 TAKE_PROFIT_PRICE=2 | \
            stopLossPrice: The stop loss 0.01 must be above the take profit, 0.02
        PRICE=9900 STOP_LOSS_PRICE=9000 STOP_LOSS_LIMIT_PRICE=100 | \
            stopLossLimitPrice: The limit 1.00 is too far below the stop loss, 90.00
        SIDE=SELL SELL_SHORT=1 PRICE=100 STOP_LOSS_PRICE=110 STOP_LOSS_LIMIT_PRICE=130 | \
            stopLossLimitPrice: The limit 1.30 is too far above the stop loss, 1.10
        SIDE=SELL SELL_SHORT=1 REDUCE_ONLY=1 | reduceOnly: A reduce-only order cannot be a short sale
        REDUCE_ONLY=1 TAKE_PROFIT_PRICE=11000 | reduceOnly: A reduce-only order cannot have a bracket
        REDUCE_ONLY=1 TIME_IN_FORCE=CLS | reduceOnly: A reduce-only order cannot be cls
        REDUCE_ONLY=1 POST_ONLY=1 | reduceOnly: A reduce-only order cannot be post-only
        REDUCE_ONLY=1 DISPLAY_QUANTITY=1 | reduceOnly: A reduce-only order cannot be an iceberg
        REDUCE_ONLY=1 MINIMUM_QUANTITY=1 | reduceOnly: A reduce-only order cannot have a minimum quantity
        CLOSE_POSITION=1 | quantity: The quantity 10 must be omitted from an order that closes the position
        QUANTITY=0 CLOSE_POSITION=1 AMOUNT=500 | \
            amount: The amount 5.00 must be omitted from an order that closes the position
        QUANTITY=0 SIDE=SELL CLOSE_POSITION=1 POST_ONLY=1 | closePosition: A reduce-only order cannot be post-only
        auction: PRICE=9900 MINIMUM_QUANTITY=1 | \
            minimumQuantity: During an auction, an order cannot have a minimum quantity
        auction: PRICE=9900 TIME_IN_FORCE=IOC | \
            timeInForce: An order with time in force ioc is not accepted during an auction
        key: SIDE=SELL ORDER_TYPE=STOP TIME_IN_FORCE=IOC STOP_PRICE=9000 | \
            price: An API key with a collar requires a limit price on the stop order
        key: SIDE=SELL PRICE=10500 OCO_STOP_PRICE=9000 | \
            stopLimitPrice: An API key with a collar requires a limit price on the stop leg
        key: PRICE=9900 STOP_LOSS_PRICE=9000 | \
            stopLossLimitPrice: An API key with a collar requires a limit price on the stop loss
        key: ORDER_TYPE=MARKET TIME_IN_FORCE=CLS | \
            price: An API key with a collar requires a limit price on a resting order
        new key: PRICE=9900 | price: An API key with a collar requires a market price, but the instrument has none yet
        SIDE=SELL ORDER_TYPE=STOP TIME_IN_FORCE=IOC STOP_PRICE=9900 > PRICE=9800 | \
            price: A limit price cannot be added to an open order
        PRICE=9900 > STOP_PRICE=10100 | stopPrice: The order has no untriggered stop price
        PRICE=9900 > DISPLAY_QUANTITY=2 | displayQuantity: An open order cannot become an iceberg
        PRICE=9900 > EXPIRE_TIME=9000000 | expireTime: An expire time cannot be added to an open order
        ORDER_TYPE=STOP_LIMIT PRICE=10200 STOP_PRICE=10100 > TRAILING_BPS=100 | \
            trailingBps: An open order cannot become a trailing stop
        SIDE=SELL ORDER_TYPE=STOP_LIMIT PRICE=10400 STOP_PRICE=10500 ACTIVATION_PRICE=10500 IF_TOUCHED=1 > \
            STOP_PRICE=10600 | stopPrice: The stop cannot change before a trade has reached the activation price, 105.00
        PRICE=9900 > STOP_LOSS_PRICE=9000 | stopLossPrice: A bracket cannot be added to an open order
        QUANTITY=0 PRICE=9900 AMOUNT=20000 > QUANTITY=3 | quantity: A buy for the amount 200.00 cannot be increased to 3
        QUANTITY=0 PRICE=9900 AMOUNT=20000 > PRICE=10100 | \
            price: At 101.00, the buy would cost more than its amount, 200.00
        """;

    static Stream<String> cases() {
        return CASES.lines();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aRejectionNamesTheBrokenRuleAndItsField(String line) {
        BrokenRule broken = reject(line);

        String text =
                broken.text((field, number) -> BigDecimal.valueOf(number, field.unit() == OrderField.Unit.LOTS ? 0 : 2)
                        .toPlainString());

        assertThat(broken.field().wireName() + ": " + text)
                .isEqualTo(line.replaceFirst(".*\\|", "").strip());
    }

    /** Only a backtest can change an order that has not reached the core yet. */
    @Test
    void everyRuleOfTheCoreHasACase() {
        assertThat(Stream.concat(cases().map(line -> reject(line).rule()), Stream.of(OrderRule.AMOUNT_NOT_CONVERTED)))
                .contains(OrderRule.values());
    }

    @Test
    void everyRuleHasACodeOfItsOwnThatFitsIntoTheOutput() {
        assertThat(Stream.of(OrderRule.values()).map(OrderRule::code))
                .doesNotHaveDuplicates()
                .allMatch(code -> code > 0 && code <= RejectedDecoder.ruleMaxValue());
    }

    @Test
    void theNextRejectionDoesNotRepeatTheRule() {
        TestExchange exchange = TestExchange.open();
        assertThat(exchange.buy(ALICE, 0, 100).getFirst()).contains(" field=quantity ");

        assertThat(exchange.sell(ALICE, 2_000, 100).getFirst()).endsWith("reason=INSUFFICIENT_SHARES");
    }

    private static BrokenRule reject(String line) {
        String given = line.substring(0, line.indexOf('|'));
        String setting = given.substring(0, given.indexOf(':') + 1);
        List<String> orderAndChange = List.of(given.substring(setting.length()).split(">", -1));
        TestExchange exchange = exchange(setting);
        NewOrder.Builder order = NewOrder.of(ACME_USD).quantity(10);
        fields(orderAndChange.getFirst()).forEach(order::set);
        byte[] command = (setting.contains("key") ? new OrderKey(8, 0, 0, 200) : OrderKey.NONE)
                .limit(order.build().command(0, ALICE));
        if (orderAndChange.size() > 1) {
            exchange.buffer.putBytes(0, command);
            exchange.apply(command.length);
            command = replace(exchange, fields(orderAndChange.getLast()));
        }
        List<BrokenRule> found = new ArrayList<>();
        exchange.core.apply(
                new UnsafeBuffer(command),
                0,
                command.length,
                exchange.now,
                (buffer, offset, length) -> BrokenRule.of(
                                new RejectedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()))
                        .ifPresent(found::add));
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    private static TestExchange exchange(String setting) {
        TestExchange exchange = TestExchange.openWithPriceLimits();
        exchange.send(writer -> writer.setCreditLimit(0, ALICE, USD, 1_000_000));
        if (!setting.contains("new")) {
            exchange.sell(BOB, 1, 10_000);
            exchange.buy(ALICE, 1, 10_000);
            exchange.buy(BOB, 10, 9_500);
        }
        if (setting.contains("auction")) {
            exchange.phase(Phase.CLOSING_AUCTION);
        }
        return exchange;
    }

    private static byte[] replace(TestExchange exchange, Map<OrderField, Long> fields) {
        long same = ReplaceOrderEncoder.priceNullValue();
        exchange.writer
                .replace(0, ALICE, exchange.lastOrderId)
                .price(fields.getOrDefault(OrderField.PRICE, same))
                .quantity(fields.getOrDefault(OrderField.QUANTITY, same))
                .stopPrice(fields.getOrDefault(OrderField.STOP_PRICE, same));
        OrderChange change = OrderChange.NONE;
        for (OrderField term : OrderChange.TERMS) {
            change = change.with(term, fields.getOrDefault(term, 0L));
        }
        return change.addTo(Arrays.copyOf(exchange.buffer.byteArray(), CommandWriter.REPLACE));
    }

    private static Map<OrderField, Long> fields(String pairs) {
        Map<OrderField, Long> fields = new EnumMap<>(OrderField.class);
        for (String pair : pairs.strip().split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            OrderField field = OrderField.valueOf(parts[0]);
            fields.put(
                    field,
                    field.choices().stream()
                            .filter(choice -> choice.name().equals(parts[1]))
                            .map(OrderField::code)
                            .findFirst()
                            .orElseGet(() -> Long.parseLong(parts[1])));
        }
        return fields;
    }
}
