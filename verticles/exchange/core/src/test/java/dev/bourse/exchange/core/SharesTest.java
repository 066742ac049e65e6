package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.SetAccountLimitsEncoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("one holder takes all that it can of a table, and a second one goes on")
class SharesTest {
    private static final int FIRM = Accounts.FIRST_OF_FIRMS;
    private static final int SECOND = 1_000_000;

    private final TestExchange exchange = TestExchange.open();
    private final CommandWriter writer = exchange.writer;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RejectedDecoder rejected = new RejectedDecoder();
    private RejectReason last = RejectReason.NULL_VAL;

    @Test
    @DisplayName("a repeated order is recognised after 400,000 others, an hour later, and after a restart")
    void othersCannotPushOutAnId() {
        assertThat(apply(unfilled(ALICE, 1))).isEqualTo(RejectReason.NULL_VAL);
        for (int i = 0; i < 400_000; i++) {
            exchange.now += 9_000;
            apply(unfilled(BOB, i));
        }

        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);

        assertThat(apply(unfilled(ALICE, 1))).isEqualTo(RejectReason.DUPLICATE_CLIENT_ORDER_ID);
        assertThat(apply(unfilled(BOB, 1))).as("memory is bounded").isEqualTo(RejectReason.NULL_VAL);
    }

    @Test
    @DisplayName("a busy account's ids are recognised for 15 s, and what cannot be remembered is refused")
    void aBusyAccountIsRefusedAndNotForgotten() {
        apply(writer.lengthOf(writer.setCapacities(0).idsPerSecond(40_000)));
        for (int second = 0; second <= 15; second++) {
            long first = second * 100_000L;
            assertThat(untilRefused(i -> unfilled(ALICE, first + i))).isEqualTo(17_500);
            assertThat(last).isEqualTo(RejectReason.CLIENT_ID_RATE);
            assertThat(apply(unfilled(BOB, second))).isEqualTo(RejectReason.NULL_VAL);
            exchange.now += second < 15 ? SECOND : 0;
        }

        for (int i = 0; i < 17_500; i++) {
            assertThat(apply(unfilled(ALICE, i))).isEqualTo(RejectReason.DUPLICATE_CLIENT_ORDER_ID);
        }
    }

    @Test
    @DisplayName("a repeated deposit is recognised after 250,000 transfers of another account")
    void othersCannotPushOutAReference() {
        apply(writer.deposit(0, ALICE, USD, 5, "once"));
        for (int i = 0; i < 250_000; i++) {
            exchange.now += 9_000;
            apply(writer.deposit(0, BOB, USD, 1, 1_000 + i));
        }

        assertThat(apply(writer.deposit(0, ALICE, USD, 5, "once"))).isEqualTo(RejectReason.TRANSFER_REPEATED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"limit", "stop", "bracket"})
    @DisplayName("a firm with many accounts cannot fill the exchange or a side with orders of any kind")
    void aFirmHasAShareOfTheOrders(String kind) {
        apply(writer.lengthOf(
                writer.setCapacities(0).orders(4_000).ordersPerSide(2_000).ordersPerAccount(100)));
        firm(40, false);

        int placed = untilRefused(i -> resting(FIRM + 1 + i % 40, kind, 10 + i % 50));

        assertThat(last).isEqualTo(RejectReason.SHARE_USED);
        assertThat(placed).isBetween(500, 1_000);
        assertThat(untilRefused(i -> resting(BOB, kind, 10))).isGreaterThan(50);
        assertThat(apply(writer.cancelAllOfAccount(0, FIRM))).isEqualTo(RejectReason.NULL_VAL);
        assertThat(untilRefused(i -> resting(FIRM + 1 + i % 40, kind, 10))).isGreaterThan(400);
    }

    @Test
    @DisplayName("with the default capacities, 100 accounts that take all they can leave room for another one")
    void aCrowdLeavesTheReserve() {
        for (int account = 10; account < 110; account++) {
            int id = account;
            apply(writer.openAccount(0, id));
            apply(writer.changeKyc(0, id, Kyc.VERIFIED));
            exchange.deposit(id, USD, 1_000_000);
            untilRefused(i -> resting(id, "limit", 10));
        }

        assertThat(last).isEqualTo(RejectReason.SHARE_USED);
        assertThat(untilRefused(i -> resting(BOB, "limit", 10))).isEqualTo(16);
    }

    @Test
    @DisplayName("a limit of the operator replaces the share, and does not open the reserve")
    void aGrantLeavesTheReserve() {
        apply(writer.lengthOf(writer.setCapacities(0).orders(1_600)));
        apply(writer.lengthOf(writer.setAccountLimits(0).accountId(ALICE).maxOpenOrders(1_000_000)));

        assertThat(untilRefused(i -> resting(ALICE, "limit", 10))).isEqualTo(1_400);
        assertThat(apply(resting(BOB, "limit", 10))).isEqualTo(RejectReason.NULL_VAL);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DisplayName("a firm cannot fill the holdings, with or without block accounts")
    void aFirmHasAShareOfTheHoldings(boolean block) {
        apply(writer.lengthOf(writer.setCapacities(0).holdings(400)));
        firm(400, block);

        assertThat(untilRefused(i -> resting(FIRM + 1 + i, "limit", 10))).isLessThan(120);

        assertThat(last).isEqualTo(RejectReason.SHARE_USED);
        exchange.send(w -> w.addAsset(0, 3, 0, "OTHER"));
        assertThat(apply(writer.deposit(0, BOB, 3, 1, "new"))).isEqualTo(RejectReason.NULL_VAL);
    }

    @Test
    @DisplayName("a firm cannot open the last accounts")
    void aFirmLeavesAccounts() {
        apply(writer.lengthOf(writer.setCapacities(0).accounts(80)));
        apply(writer.setFirm(0, "North", Integer.MAX_VALUE));

        untilRefused(i -> writer.openFirmAccount(0, FIRM, "customer " + i, false));

        assertThat(last).isEqualTo(RejectReason.SHARE_USED);
        assertThat(untilRefused(i -> writer.openAccount(0, 10 + i))).isEqualTo(10);
    }

    @Test
    @DisplayName(
            "accounts that were closed without ever having had a balance give their room back, but not their numbers")
    void abandonedAccountsDoNotFillTheExchange() {
        apply(writer.lengthOf(writer.setCapacities(0).accounts(13)));
        for (int first = 10; first < 100; first += 10) {
            int from = first;
            assertThat(untilRefused(i -> writer.openAccount(0, from + i))).isEqualTo(10);
            apply(writer.setKillSwitch(0, from, true));
            assertThat(untilRefused(i -> writer.closeAccount(0, from + i))).isEqualTo(10);
            SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
        }

        assertThat(apply(writer.openAccount(0, 10))).isEqualTo(RejectReason.ACCOUNT_EXISTS);
        apply(writer.openAccount(0, 100));
        apply(writer.changeKyc(0, 100, Kyc.VERIFIED));
        exchange.deposit(100, USD, 1_000);
        assertThat(apply(resting(100, "limit", 10))).isEqualTo(RejectReason.NULL_VAL);
    }

    @Test
    @DisplayName("a firm has a share of the timers, which it gets back, and unverified accounts have none")
    void aFirmHasAShareOfTheTimers() {
        apply(writer.lengthOf(writer.setCapacities(0).accounts(200)));
        firm(10, false);
        apply(writer.openAccount(0, 3));
        IntUnaryOperator timer = i -> writer.setCancelTimer(0, FIRM + 1 + i % 10, 1L + i, SECOND);

        int started = untilRefused(timer);

        assertThat(last).isEqualTo(RejectReason.SHARE_USED);
        assertThat(apply(writer.setCancelTimer(0, BOB, 1, SECOND))).isEqualTo(RejectReason.NULL_VAL);
        assertThat(apply(writer.setCancelTimer(0, 3, 1, SECOND))).isEqualTo(RejectReason.ACCOUNT_NOT_VERIFIED);
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
        exchange.now += 2 * SECOND;
        assertThat(untilRefused(timer)).isEqualTo(started);
    }

    @Test
    @DisplayName("a firm cannot fill the pending give-ups")
    void aFirmHasAShareOfTheGiveUps() {
        firm(400, true);
        int other = FIRM + 401;
        apply(writer.setFirm(0, "South", 1));
        apply(writer.openFirmAccount(0, other, "block", true));
        exchange.deposit(other + 1, USD, 1_000_000);
        exchange.deposit(ALICE, ACME, 100_000);
        exchange.sell(ALICE, 100_000, 10);
        for (int i = 1; i <= 400; i++) {
            exchange.buy(FIRM + i, 100, 10);
        }
        exchange.buy(other + 1, 1, 10);

        untilRefused(i -> writer.allocate(0, FIRM + 1 + i % 400, "r" + i, ACME_USD, Side.BUY, 1, other));

        assertThat(last).isEqualTo(RejectReason.SHARE_USED);
        assertThat(apply(writer.allocate(0, other + 1, "r", ACME_USD, Side.BUY, 1, FIRM)))
                .isEqualTo(RejectReason.NULL_VAL);
    }

    @Test
    @DisplayName("a firm can tighten the operator's limits of an account and loosen its own, but never lift them")
    void aFirmCannotLiftTheOperatorsLimits() {
        firm(1, false);
        int account = FIRM + 1;
        apply(writer.lengthOf(writer.setCapacities(0).ordersPerAccount(2)));
        apply(writer.lengthOf(writer.setAccountLimits(0).accountId(account).maxOrderQuantity(10)));

        byFirm(writer.setAccountLimits(0).accountId(account).maxOpenOrders(100));
        assertThat(reason(exchange.buy(account, 11, 10))).isEqualTo("MAX_ORDER_QUANTITY");
        byFirm(writer.setAccountLimits(0).accountId(account).maxOpenOrders(100).maxOrderQuantity(5));
        assertThat(exchange.buy(account, 6, 10).getFirst()).contains("allowed=5");
        byFirm(writer.setAccountLimits(0).accountId(account).maxOpenOrders(100).maxOrderQuantity(50));
        assertThat(exchange.buy(account, 11, 10).getFirst()).contains("allowed=10");

        assertThat(untilRefused(i -> resting(account, "limit", 10)))
                .as("the general maximum")
                .isEqualTo(2);
        assertThat(reason(byFirm(writer.setAccountLimits(0).accountId(BOB).maxOpenOrders(1))))
                .isEqualTo("UNKNOWN_FIRM");
    }

    private List<String> byFirm(SetAccountLimitsEncoder limits) {
        return exchange.apply(writer.lengthOf(limits.firmId(FIRM)));
    }

    private void firm(int accounts, boolean block) {
        apply(writer.setFirm(0, "North", accounts));
        for (int i = 1; i <= accounts; i++) {
            apply(writer.openFirmAccount(0, FIRM, "customer " + i, block));
            apply(writer.deposit(0, FIRM + i, USD, 1_000_000, 1));
        }
    }

    /** Returns the number of commands before the first one that is rejected. */
    private int untilRefused(IntUnaryOperator command) {
        int count = 0;
        while (apply(command.applyAsInt(count)) == RejectReason.NULL_VAL) {
            assertThat(++count).isLessThan(100_000);
        }
        return count;
    }

    private int unfilled(int account, long clientOrderId) {
        writer.place(0, account, ACME_USD, clientOrderId)
                .timeInForce(TimeInForce.IOC)
                .price(100)
                .quantity(10);
        return CommandWriter.PLACE;
    }

    private int resting(int account, String kind, long price) {
        var order = writer.place(0, account, ACME_USD).price(price).quantity(1);
        if (kind.equals("stop")) {
            order.orderType(OrderType.STOP_LIMIT).stopPrice(price);
        } else if (kind.equals("bracket")) {
            writer.options().takeProfitPrice(price + 10);
            return CommandWriter.PLACE_WITH_OPTIONS;
        }
        return CommandWriter.PLACE;
    }

    /** Applies a command without printing its outputs. */
    private RejectReason apply(int length) {
        last = RejectReason.NULL_VAL;
        exchange.core.apply(exchange.buffer, 0, length, exchange.now, (bytes, offset, size) -> {
            if (header.wrap(bytes, offset).templateId() == RejectedDecoder.TEMPLATE_ID) {
                last = rejected.wrapAndApplyHeader(bytes, offset, header).reason();
            }
        });
        return last;
    }
}
