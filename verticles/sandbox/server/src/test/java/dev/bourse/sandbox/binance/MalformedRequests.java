package dev.bourse.sandbox.binance;

import dev.bourse.binance.protocol.BinanceOperation;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Spoils valid requests a little, so that most of them get past the first checks. */
final class MalformedRequests {
    private static final List<Object> VALUES = List.of(
            "",
            " ",
            "%",
            "%ff%00",
            "\0",
            "１２",
            "null",
            "[",
            "[]",
            "[null]",
            "[\"ETHUSDT\"]",
            "1M",
            "1s",
            "7d",
            "-12:00",
            "1e999999999",
            "0.00000000000000000001",
            "99999999999999999999",
            "9999999999999",
            "99999999999999",
            "bourse-999999999999999999",
            "x".repeat(37),
            "x".repeat(5_000),
            "BUY",
            "FOK",
            "FULL",
            "MARKET",
            "STOP_LOSS",
            "LIMIT_MAKER",
            "ethusdt@",
            "ethusdt@kline_",
            "ethusdt@depth7",
            "ethusdt@kline_1M@+08:00",
            "!@arr",
            "combined",
            0,
            1,
            2,
            -1,
            5_000,
            Long.MAX_VALUE,
            true,
            new BigDecimal("1e-999999999"),
            List.of(List.of()),
            Map.of("a", 1));
    private static final List<String> NAMES = List.of(
            "symbols",
            "limit",
            "startTime",
            "endTime",
            "fromId",
            "orderId",
            "origClientOrderId",
            "icebergQty",
            "timeZone",
            "windowSize",
            "type",
            "newClientOrderId",
            "newOrderRespType",
            "permissions",
            "symbolStatus");
    private static final List<String> ORDERS = List.of(
            "side=SELL type=LIMIT timeInForce=GTC quantity=0.01 price=120",
            "side=BUY type=MARKET quoteOrderQty=10",
            "side=BUY type=STOP_LOSS quantity=0.01 stopPrice=130",
            "side=BUY type=STOP_LOSS_LIMIT timeInForce=GTC quantity=0.01 price=130 trailingDelta=100");

    private final Random random;

    MalformedRequests(long seed) {
        random = new Random(seed);
    }

    /** Every second one places something. */
    BinanceOperation operation() {
        boolean places = random.nextBoolean();
        return any(Stream.of(BinanceOperation.values())
                .filter(operation ->
                        places ? operation.orders() > 0 : operation.route().contains("/api/"))
                .toList());
    }

    JsonObject parameters(BinanceOperation operation) {
        JsonObject parameters = new JsonObject();
        Stream.of(valid(operation).split(" "))
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> parameters.put(pair[0], pair[1]));
        String present = any(List.copyOf(parameters.fieldNames()));
        switch (random.nextInt(5)) {
            case 0 -> parameters.remove(present);
            case 1, 2 -> parameters.put(any(NAMES), any(VALUES));
            default -> parameters.put(present, any(VALUES));
        }
        return parameters;
    }

    String form(JsonObject parameters) {
        return parameters.getMap().entrySet().stream().map(Object::toString).collect(Collectors.joining("&"));
    }

    String streamMessage() {
        Object method = any(List.of("SUBSCRIBE", "UNSUBSCRIBE", "SET_PROPERTY", "GET_PROPERTY", any(VALUES)));
        return damaged(JsonObject.of(
                        "id",
                        any(VALUES),
                        "method",
                        method,
                        "params",
                        random.nextInt(5) == 0 ? any(VALUES) : List.of(any(VALUES)))
                .encode());
    }

    /** Now and then, a character is lost. */
    String damaged(String text) {
        return text.isEmpty() || random.nextInt(8) > 0
                ? text
                : new StringBuilder(text)
                        .deleteCharAt(random.nextInt(text.length()))
                        .toString();
    }

    private String valid(BinanceOperation operation) {
        String symbol = "symbol=ETHUSDT ";
        int id = random.nextInt(30);
        return switch (operation) {
            case PLACE, TEST -> symbol + any(ORDERS);
            case CANCEL_REPLACE -> symbol + any(ORDERS) + " cancelReplaceMode=ALLOW_FAILURE cancelOrderId=" + id;
            case PLACE_OLD_OCO -> symbol + "side=BUY quantity=0.01 price=90 stopPrice=130";
            case PLACE_OCO ->
                symbol + "side=SELL quantity=0.01 aboveType=LIMIT_MAKER abovePrice=130 belowType=STOP_LOSS"
                        + " belowStopPrice=90 belowClientOrderId=" + id;
            case ORDER, CANCEL -> symbol + "orderId=" + id;
            case AMEND -> symbol + "newQty=0.005 orderId=" + id;
            case LIST -> "orderListId=" + id;
            case ALL_LISTS -> "fromId=" + id;
            case CANCEL_LIST -> symbol + "orderListId=" + id;
            case KLINES, UI_KLINES -> symbol + "startTime=0 interval=" + any(List.of("1s", "3d", "1M"));
            default -> symbol;
        };
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
