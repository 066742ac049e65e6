package dev.bourse.exchange.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsDecoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NewOrderTest {
    @Test
    void eachFieldOfTheCommandIsAFieldOfTheOrderAtItsPlace() {
        NewOrder.Builder order = NewOrder.of(7).clientOrderId("mine");
        List<String> expected = new ArrayList<>(
                List.of("correlationId=5", "clientOrderId=mine", "accountId=6", "instrumentId=7", "dryRun=YES"));
        long number = 100;
        for (OrderField field : EnumSet.complementOf(EnumSet.of(OrderField.PARENT_ID, OrderField.LIQUIDATION))) {
            String name = field == OrderField.OCO_LIMIT_PRICE ? "ocoLimitPrice" : field.wireName();
            Enum<?> constant =
                    field.choices().isEmpty() ? Flag.YES : field.choices().getLast();
            boolean named = field.unit() == OrderField.Unit.CHOICE || field.unit() == OrderField.Unit.FLAG;
            order.set(field, named ? OrderField.code(constant) : ++number);
            expected.add(name + "=" + (named ? constant : number));
        }

        byte[] command = order.build().dryRun(5, 6);

        String text = new PlaceOrderWithOptionsDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(command), 0, new MessageHeaderDecoder())
                .toString();
        assertThat(text.substring(text.indexOf("):") + 2).split("\\|", -1))
                .filteredOn(field -> !field.matches("(p|endP)adding=.*|(key\\w+|tickDivisor)=0|(cashOnly|lenient)=NO"))
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(NewOrder.ofCommand(command)).isEqualTo(order.build());
    }

    @Test
    void aPlainOrderIsTheShortCommandInWhichAbsentNumbersAreNull() {
        byte[] expected = new byte[CommandWriter.PLACE];
        new CommandWriter(new UnsafeBuffer(expected))
                .place(5, 6, 7)
                .side(Side.SELL)
                .selfTradePrevention(SelfTradePrevention.CANCEL_RESTING)
                .price(100)
                .quantity(3);

        NewOrder order = NewOrder.of(7).side(Side.SELL).price(100).quantity(3).build();

        assertThat(order.command(5, 6)).isEqualTo(expected);
        assertThat(NewOrder.ofCommand(expected)).isEqualTo(order);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CONNECTION_ID")
    void anOrderThatDiffersInAnyFieldIsNoRepetition(OrderField field) {
        NewOrder.Builder order = NewOrder.of(7).price(100).quantity(3);
        NewOrder accepted = order.build();

        assertThat(order.set(OrderField.CONNECTION_ID, 9).build().repeats(accepted))
                .isTrue();
        assertThat(order.set(field, accepted.get(field) + 1).build().repeats(accepted))
                .isFalse();
    }
}
