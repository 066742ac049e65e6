package dev.bourse.gateway.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.gateway.model.OrderSteps;
import dev.bourse.gateway.model.Step;
import dev.bourse.platform.http.problem.Problem;
import java.math.BigDecimal;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each order is a limit buy of 10 unless it says otherwise. Prices are in cents, and the last one is 100.00. */
class RefusedOrderTest {
    private static final OrderSteps CENTS = new OrderSteps() {
        @Override
        public int id() {
            return 1;
        }

        @Override
        public Step step(OrderField field) {
            boolean cents = field.unit() == OrderField.Unit.TICKS || field.unit() == OrderField.Unit.MONEY;
            return new Step(new BigDecimal(cents ? "0.01" : "1"));
        }
    };

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        BRACKET | ORDER_TYPE=MARKET STOP_LOSS_PRICE=10010 | stopLossPrice | \
            The stop loss 100.10 must be below the last price, 100.00
        BRACKET | PRICE=9900 STOP_LOSS_PRICE=9000 TAKE_PROFIT_PRICE=9800 | takeProfitPrice | \
            The take profit 98.00 must be above the limit, 99.00
        BRACKET | PRICE=9900 STOP_LOSS_PRICE=9000 STOP_LOSS_LIMIT_PRICE=100 | stopLossLimitPrice | \
            The limit 1.00 is too far below the stop loss, 90.00
        BRACKET | SIDE=SELL PRICE=9900 TAKE_PROFIT_PRICE=9800 | takeProfitPrice | \
            A sell can have a bracket only if it is a short sale
        BRACKET | SIDE=SELL SELL_SHORT=1 ORDER_TYPE=STOP STOP_PRICE=9900 TAKE_PROFIT_PRICE=9800 | takeProfitPrice | \
            A short sale that waits needs a limit to have a bracket
        BRACKET | SIDE=SELL SELL_SHORT=1 PRICE=9900 STOP_LOSS_PRICE=9950 | stopLossLimitPrice | \
            The stop loss of a short sale needs a limit
        BRACKET | SIDE=SELL SELL_SHORT=1 PRICE=9900 TAKE_PROFIT_PRICE=9950 | takeProfitPrice | \
            The take profit 99.50 must be below the limit, 99.00
        BRACKET | SIDE=SELL SELL_SHORT=1 PRICE=9900 STOP_LOSS_PRICE=9800 STOP_LOSS_LIMIT_PRICE=9900 | stopLossPrice | \
            The stop loss 98.00 must be above the limit, 99.00
        BRACKET | SIDE=SELL SELL_SHORT=1 PRICE=50 STOP_LOSS_PRICE=70 STOP_LOSS_LIMIT_PRICE=71 | stopLossLimitPrice | \
            The loss limit 0.71 must be at most 40 % above the lowest price of the sale, 0.50
        STOP_LIMIT_PRICE | SIDE=SELL PRICE=100 STOP_LOSS_PRICE=110 STOP_LOSS_LIMIT_PRICE=130 | stopLossLimitPrice | \
            The limit 1.30 is too far above the stop loss, 1.10
        OCO | SIDE=SELL PRICE=10500 OCO_STOP_PRICE=10100 | stopPrice | \
            The stop price 101.00 must be below the last price, 100.00
        OCO | PRICE=9900 OCO_STOP_PRICE=9800 | stopPrice | The stop price 98.00 must be above the limit, 99.00
        OCO | PRICE=9900 OCO_STOP_PRICE=10100 DISPLAY_QUANTITY=2 | displayQuantity | \
            A one-cancels-other order cannot be an iceberg
        STOP_LIMIT_PRICE | PRICE=9900 OCO_STOP_PRICE=10100 | stopLimitPrice | \
            A one-cancels-other buy needs a limit for its stop
        PRICE | ORDER_TYPE=LIMIT | price | A limit order needs a price
        PRICE | ORDER_TYPE=STOP STOP_PRICE=10100 | price | A stop buy needs a highest price
        PRICE | ORDER_TYPE=MARKET PRICE=9900 | price | A market order cannot have a limit price
        STOP_PRICE | PRICE=9900 STOP_PRICE=10100 | stopPrice | A limit order cannot have a stop price
        TIME_IN_FORCE | ORDER_TYPE=MARKET | timeInForce | \
            A market order cannot be gtc, allowed is ioc, fok, opg, cls or gfa
        DISPLAY_QUANTITY | PRICE=9900 DISPLAY_QUANTITY=11 | displayQuantity | \
            The displayed quantity 11 must be at most the quantity, 10
        MINIMUM_QUANTITY | ORDER_TYPE=STOP MINIMUM_QUANTITY=1 | minimumQuantity | \
            A stop order cannot have a minimum quantity
        EXPIRE_TIME | TIME_IN_FORCE=GTD | expireTime | An order with gtd needs an expire time
        EXPIRE_TIME | TIME_IN_FORCE=GTD EXPIRE_TIME=1000000 | expireTime | \
            The expire time 1970-01-01T00:00:01Z has passed
        POST_ONLY | TIME_IN_FORCE=IOC POST_ONLY=1 | postOnly | An order with ioc cannot be post-only
        ORDER_AMOUNT | QUANTITY=0 PRICE=9900 AMOUNT=500 | amount | \
            The amount 5.00 does not trade a whole lot at the order's price
        TRAIL | ORDER_TYPE=STOP TRAILING_BPS=6000 | trailingBps | The trail in basis points 6000 must be at most 5000
        REDUCE_ONLY | REDUCE_ONLY=1 POST_ONLY=1 | reduceOnly | A reduce-only order cannot be post-only
        """)
    void aRefusalNamesTheBrokenRuleAndItsField(String reason, String fields, String field, String text) {
        Problem problem = RefusedOrder.of(order(fields), CENTS, 10_000)
                .problem(RejectReason.valueOf("INVALID_" + reason))
                .orElseThrow();

        assertThat(problem.field() + ": " + problem.detail()).isEqualTo(field + ": " + text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SIDE=SELL ORDER_TYPE=STOP STOP_PRICE=9000 | 10000 | a limit for the stop order
        SIDE=SELL PRICE=10500 OCO_STOP_PRICE=9000 | 10000 | a limit for the stop leg
        PRICE=9900 STOP_LOSS_PRICE=9000           | 10000 | a limit for the stop loss
        ORDER_TYPE=MARKET TIME_IN_FORCE=CLS       | 10000 | a limit for an order that waits
        PRICE=9900                                |     0 | a market price, and the instrument has none yet
        """)
    void theCollarOfAKeyNamesThePriceThatItLacks(String fields, long last, String text) {
        assertThat(RefusedOrder.of(order(fields), CENTS, last)
                        .problem(RejectReason.KEY_NEEDS_PRICE)
                        .orElseThrow()
                        .detail())
                .isEqualTo("An API key with a collar needs " + text);
    }

    /** A door that does not know the order, such as FIX for one that has ended, says this much. */
    @Test
    void noReasonOfTheExchangeLeavesTheChoiceBetweenCausesToTheReader() {
        assertThat(Stream.of(RejectReason.values())
                        .filter(reason -> reason != RejectReason.INVALID_BRACKET)
                        .map(reason -> Rejections.problem(reason).detail()))
                .noneMatch(text -> text.matches(
                        ".*(, or (has|is|was|would|the|more) |, and (not|absent|only) |\\. (Its|An?) ).*"));
    }

    private static NewOrder order(String fields) {
        NewOrder.Builder order = NewOrder.of(1).quantity(10);
        for (String pair : fields.split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            OrderField field = OrderField.valueOf(parts[0]);
            order.set(
                    field,
                    field.choices().stream()
                            .filter(choice -> choice.name().equals(parts[1]))
                            .mapToLong(OrderField::code)
                            .findFirst()
                            .orElseGet(() -> Long.parseLong(parts[1])));
        }
        return order.build();
    }
}
