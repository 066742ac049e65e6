package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static dev.bourse.exchange.protocol.TransferState.APPROVED;
import static dev.bourse.exchange.protocol.TransferState.CANCELLED;
import static dev.bourse.exchange.protocol.TransferState.FAILED;
import static dev.bourse.exchange.protocol.TransferState.PAID;
import static dev.bourse.exchange.protocol.TransferState.REFUSED;
import static dev.bourse.exchange.protocol.TransferState.SENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.core.money.TransferCommands;
import dev.bourse.exchange.core.table.Announcements;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.state.CorporateAction;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class TransfersTest {
    private static final long DAY = 86_400_000_000L;

    private final TestExchange exchange = TestExchange.open();

    @Test
    @DisplayName("a withdrawal is held when requested, and leaves the account when the payment service has paid it")
    void aWithdrawalIsPaid() {
        TransferKey withdrawal = withdraw(ALICE, 300, "rent");
        String terms = "TransferChanged reference=rent accountId=1 transferId=" + withdrawal.id() + " amount=300";
        String rest =
                " requestTime=1000000 correctedId=0 destinationId=0 reason= assetId=1 transferType=WITHDRAWAL state=";
        assertThat(exchange.outputs).containsExactly(terms + " available=999700 held=300" + rest + "REQUESTED");

        assertThat(change(withdrawal, APPROVED))
                .containsExactly(terms + " available=999700 held=300" + rest + "APPROVED");
        assertThat(change(withdrawal, SENT)).containsExactly(terms + " available=999700 held=300" + rest + "SENT");
        assertThat(change(withdrawal, PAID)).containsExactly(terms + " available=999700 held=0" + rest + "PAID");
    }

    @Test
    @DisplayName("a refused withdrawal returns to the account, with the reason")
    void aWithdrawalIsRefused() {
        TransferKey withdrawal = withdraw(ALICE, 300, "rent");
        change(withdrawal, APPROVED);
        assertThat(exchange.send(w -> w.changeTransfer(0, withdrawal, REFUSED, "closed bank account")))
                .singleElement()
                .asString()
                .contains("available=1000000 held=0", "reason=closed bank account", "state=REFUSED");
    }

    @Test
    @DisplayName("an announced deposit is only added when it is paid")
    void aDepositIsPaid() {
        TransferKey deposit = announce(500, "salary");
        change(deposit, APPROVED);
        change(deposit, SENT);
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000);
        change(deposit, PAID);
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_500);
        TransferKey refused = announce(500, "bonus");
        change(refused, REFUSED);
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_500);
    }

    @Test
    @DisplayName("a repeated answer changes nothing, and a final state cannot change")
    void answersAreIdempotent() {
        TransferKey withdrawal = withdraw(ALICE, 300, "rent");
        assertThat(reason(change(withdrawal, PAID))).isEqualTo("INVALID_TRANSFER_STATE");
        change(withdrawal, APPROVED);
        assertThat(reason(change(withdrawal, APPROVED))).isEqualTo("TRANSFER_REPEATED");
        assertThat(reason(change(withdrawal, PAID))).isEqualTo("INVALID_TRANSFER_STATE");
        change(withdrawal, SENT);
        change(withdrawal, PAID);
        assertThat(reason(change(withdrawal, PAID))).isEqualTo("TRANSFER_REPEATED");
        for (TransferState other : List.of(REFUSED, CANCELLED, FAILED, SENT, APPROVED, TransferState.REQUESTED)) {
            assertThat(reason(change(withdrawal, other))).isEqualTo("INVALID_TRANSFER_STATE");
        }
        assertThat(exchange.available(ALICE, USD) + exchange.held(ALICE, USD)).isEqualTo(999_700);
    }

    @Test
    @DisplayName("An answer must name the account, the reference and the id of the transfer")
    void unknownTransfers() {
        TransferKey withdrawal = withdraw(ALICE, 300, "rent");
        long id = withdrawal.id();
        for (TransferKey other : List.of(
                new TransferKey(BOB, id, "rent"),
                new TransferKey(ALICE, id + 1, "rent"),
                new TransferKey(ALICE, id, "rents"))) {
            assertThat(reason(change(other, APPROVED))).isEqualTo("UNKNOWN_TRANSFER");
        }
        assertThat(reason(exchange.send(w -> w.changeTransfer(0, withdrawal, APPROVED, "bell \7"))))
                .isEqualTo("MALFORMED");
    }

    @Test
    @DisplayName("A rule approves transfers up to an amount, but never those of the exchange's own account")
    void approvalLimit() {
        assertThat(exchange.send(w -> w.setApprovalLimit(0, USD, 300)))
                .containsExactly("ApprovalLimitSet amount=300 oldAmount=0 assetId=1");
        exchange.outputs.clear();
        withdraw(ALICE, 300, "small");
        assertThat(exchange.outputs).hasSize(2).last().asString().endsWith("state=APPROVED");
        exchange.outputs.clear();
        withdraw(ALICE, 301, "large");
        assertThat(exchange.outputs).singleElement().asString().endsWith("state=REQUESTED");

        // The fee of 20 and 10 basis points of 100,000
        exchange.sell(BOB, 1_000, 100);
        exchange.buy(ALICE, 1_000, 100);
        assertThat(exchange.available(0, USD)).isEqualTo(300);
        exchange.outputs.clear();
        TransferKey fees = withdraw(0, 300, "fees of May");
        assertThat(exchange.outputs).singleElement().asString().endsWith("state=REQUESTED");
        change(fees, APPROVED);
        change(fees, SENT);
        change(fees, PAID);
        assertThat(exchange.available(0, USD)).isZero();
    }

    @Test
    @DisplayName("the kill switch and a suspension also stop the approval of a withdrawal")
    void approvalNeedsAnAccountInGoodStanding() {
        TransferKey withdrawal = withdraw(ALICE, 300, "rent");
        exchange.send(w -> w.setKillSwitch(0, ALICE, true));
        assertThat(reason(change(withdrawal, APPROVED))).isEqualTo("ACCOUNT_KILLED");
        exchange.send(w -> w.setKillSwitch(0, ALICE, false));
        exchange.send(w -> w.changeKyc(0, ALICE, Kyc.SUSPENDED));
        assertThat(reason(change(withdrawal, APPROVED))).isEqualTo("ACCOUNT_NOT_VERIFIED");
        assertThat(change(withdrawal, REFUSED)).hasSize(1);
    }

    @Test
    @DisplayName("A correction adds or takes money at once, and refers to the transfer that it corrects")
    void corrections() {
        exchange.send(w -> w.deposit(0, ALICE, USD, 1_000, "typo"));
        TransferKey typo = new TransferKey(ALICE, exchange.core.outputNumber(), "typo");

        assertThat(correct(typo, TransferType.WITHDRAWAL, 900, "typo: 100 and not 1000"))
                .singleElement()
                .asString()
                .contains("available=1000100 held=0", "correctedId=" + typo.id(), "transferType=WITHDRAWAL state=PAID");
        assertThat(correct(typo, TransferType.DEPOSIT, 5, "5 more")).hasSize(1);
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_105);

        assertThat(reason(correct(typo, TransferType.DEPOSIT, 5, "5 more"))).isEqualTo("TRANSFER_REPEATED");
        assertThat(reason(correct(typo, TransferType.WITHDRAWAL, 5, "5 more"))).isEqualTo("DUPLICATE_REFERENCE");
        assertThat(reason(correct(typo, TransferType.WITHDRAWAL, 1_000_106, "all")))
                .isEqualTo("INSUFFICIENT_FUNDS");
        assertThat(reason(correct(typo, TransferType.WITHDRAWAL, 0, "none"))).isEqualTo("INVALID_AMOUNT");
        assertThat(reason(correct(withdraw(ALICE, 1, "open"), TransferType.DEPOSIT, 1, "early")))
                .isEqualTo("INVALID_TRANSFER_STATE");
        assertThat(reason(correct(new TransferKey(ALICE, 5, "typo"), TransferType.DEPOSIT, 1, "wrong id")))
                .isEqualTo("UNKNOWN_TRANSFER");
    }

    @Test
    @DisplayName("Corrections and their corrections together reverse at most the transfer, in present shares")
    void correctionsAddUp() {
        exchange.send(w -> w.deposit(0, ALICE, ACME, 10, "ten"));
        TransferKey ten = new TransferKey(ALICE, exchange.core.outputNumber(), "ten");
        assertThat(correct(ten, TransferType.WITHDRAWAL, 40, "forty").getFirst())
                .contains("allowed=10 ", "EXCEEDS_TRANSFER");

        correct(ten, TransferType.WITHDRAWAL, 6, "six");
        TransferKey six = new TransferKey(ALICE, exchange.core.outputNumber(), "six");
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
        assertThat(reason(correct(ten, TransferType.WITHDRAWAL, 6, "six"))).isEqualTo("TRANSFER_REPEATED");
        assertThat(reason(correct(ten, TransferType.WITHDRAWAL, 5, "five"))).isEqualTo("EXCEEDS_TRANSFER");
        assertThat(reason(correct(six, TransferType.WITHDRAWAL, 5, "five"))).isEqualTo("EXCEEDS_TRANSFER");

        exchange.send(w -> w.scheduleAction(0, TestExchange.ACME_USD, 0, CorporateAction.Terms.split(2, 1)));
        assertThat(reason(correct(six, TransferType.WITHDRAWAL, 9, "nine"))).isEqualTo("EXCEEDS_TRANSFER");
        correct(six, TransferType.WITHDRAWAL, 8, "eight");
        assertThat(exchange.available(ALICE, ACME)).isEqualTo(2_000);
    }

    @Test
    @DisplayName("A correction gives back at most what was withdrawn")
    void correctedWithdrawal() {
        TransferKey paid = withdraw(ALICE, 10, "paid");
        List.of(APPROVED, SENT, PAID).forEach(state -> change(paid, state));

        assertThat(reason(correct(paid, TransferType.DEPOSIT, 11, "back"))).isEqualTo("EXCEEDS_TRANSFER");
        correct(paid, TransferType.DEPOSIT, 10, "back");
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000);
    }

    @Test
    @DisplayName("An account has at most 100 open transfers, and cannot be closed before they are paid or refused")
    void openTransfers() {
        open(3, Kyc.VERIFIED);
        for (int i = 0; i < TransferCommands.MAX_OPEN_TRANSFERS; i++) {
            String reference = "d" + i;
            assertThat(exchange.send(w -> w.announceDeposit(0, 3, ACME, 1, reference)))
                    .hasSize(1);
        }
        assertThat(reason(exchange.send(w -> w.announceDeposit(0, 3, ACME, 1, "more"))))
                .isEqualTo("MAX_OPEN_TRANSFERS");
        assertThat(reason(exchange.send(w -> w.closeAccount(0, 3)))).isEqualTo("ACCOUNT_HAS_TRANSFERS");
    }

    @Test
    @DisplayName("the answer of an identity check only counts if no one has changed the state since")
    void identityChecks() {
        exchange.send(w -> w.openAccount(0, 3));
        exchange.send(w -> w.changeKyc(0, 3, Kyc.PENDING));
        long first = exchange.core.outputNumber();
        exchange.send(w -> w.changeKyc(0, 3, Kyc.PENDING));
        long second = exchange.core.outputNumber();
        assertThat(reason(exchange.send(w -> w.changeKyc(0, 3, Kyc.REJECTED, first))))
                .isEqualTo("CHECK_NOT_PENDING");
        assertThat(exchange.send(w -> w.changeKyc(0, 3, Kyc.VERIFIED, second)))
                .containsExactly("KycChanged accountId=3 kyc=VERIFIED");
        assertThat(reason(exchange.send(w -> w.changeKyc(0, 3, Kyc.REJECTED, second))))
                .isEqualTo("CHECK_NOT_PENDING");
    }

    @Test
    @DisplayName("a payment that was sent can neither be refused nor cancelled, but it can fail")
    void sentPayments() {
        TransferKey withdrawal = withdraw(ALICE, 300, "rent");
        assertThat(reason(change(withdrawal, SENT))).isEqualTo("INVALID_TRANSFER_STATE");
        change(withdrawal, APPROVED);
        change(withdrawal, SENT);
        assertThat(reason(change(withdrawal, REFUSED))).isEqualTo("TRANSFER_SENT");
        assertThat(reason(change(withdrawal, CANCELLED))).isEqualTo("TRANSFER_SENT");
        assertThat(exchange.held(ALICE, USD)).isEqualTo(300);
        change(withdrawal, FAILED);
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000);

        TransferKey cancelled = withdraw(ALICE, 300, "too late for the bank");
        change(cancelled, APPROVED);
        change(cancelled, CANCELLED);
        assertThat(reason(change(cancelled, SENT))).isEqualTo("INVALID_TRANSFER_STATE");
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000);
    }

    @Test
    @DisplayName("the limit counts the sum of a day in UTC, and only a cancellation of the same day makes room")
    void daySum() {
        exchange.send(w -> w.setApprovalLimit(0, USD, 300));
        TransferKey first = withdraw(ALICE, 200, "first");
        assertThat(List.of(isApproved(101), isApproved(100), isApproved(1))).containsExactly(false, true, false);
        announce(300, "the other direction");
        assertThat(exchange.outputs.getLast()).endsWith("state=APPROVED");
        withdraw(BOB, 300, "another account");
        assertThat(exchange.outputs.getLast()).endsWith("state=APPROVED");

        TransferKey waiting = withdraw(ALICE, 250, "was never counted");
        change(waiting, CANCELLED);
        exchange.send(w -> w.endDay(0));
        assertThat(isApproved(1)).isFalse();
        change(first, CANCELLED);
        exchange.now = DAY - 1;
        TransferKey yesterday = withdraw(ALICE, 200, "second");
        assertThat(exchange.outputs.getLast()).endsWith("state=APPROVED");

        exchange.now = DAY;
        assertThat(isApproved(300)).isTrue();
        change(yesterday, CANCELLED);
        assertThat(isApproved(1)).isFalse();
    }

    @Test
    @DisplayName("frozen withdrawals are rejected and open ones wait, while trading and sent payments go on")
    void freezes() {
        for (OptionalInt whose : List.of(OptionalInt.of(ALICE), OptionalInt.empty())) {
            TransferKey requested = withdraw(ALICE, 1, "requested " + whose);
            TransferKey approved = withdraw(ALICE, 1, "approved " + whose);
            TransferKey sent = withdraw(ALICE, 1, "sent " + whose);
            change(approved, APPROVED);
            change(sent, APPROVED);
            change(sent, SENT);

            exchange.send(w -> w.setWithdrawalFreeze(0, whose, true));
            assertThat(List.of(
                            reason(exchange.send(w -> w.withdraw(0, ALICE, USD, 1, "new"))),
                            reason(change(requested, APPROVED)),
                            reason(change(approved, SENT))))
                    .containsOnly("WITHDRAWALS_FROZEN");
            assertThat(change(sent, PAID).getLast()).endsWith("state=PAID");
            assertThat(change(requested, CANCELLED).getLast()).endsWith("state=CANCELLED");
            assertThat(exchange.buy(ALICE, 1, 100).getFirst()).startsWith("OrderAccepted");
            withdraw(BOB, 1, "of another " + whose);
            assertThat(exchange.outputs.getLast()).startsWith(whose.isPresent() ? "TransferChanged" : "Rejected");

            exchange.send(w -> w.setWithdrawalFreeze(0, whose, false));
            assertThat(change(approved, SENT).getLast()).endsWith("state=SENT");
        }
    }

    @Test
    @DisplayName("withdrawals wait while the whole market is halted, and then go on")
    void halts() {
        exchange.send(w -> w.setMarketHalt(0, true));
        TransferKey withdrawal = withdraw(ALICE, 300, "rent");
        change(withdrawal, APPROVED);
        assertThat(reason(change(withdrawal, SENT))).isEqualTo("WITHDRAWALS_HALTED");
        exchange.send(w -> w.setMarketHalt(0, false));
        assertThat(change(withdrawal, SENT).getLast()).endsWith("state=SENT");
    }

    @Test
    @DisplayName("the destination is part of the terms, so a repeated request cannot change it")
    void destinations() {
        assertThat(exchange.send(w -> w.withdraw(0, ALICE, USD, 1, "rent", 77)).getLast())
                .contains("destinationId=77");
        assertThat(reason(exchange.send(w -> w.withdraw(0, ALICE, USD, 1, "rent", 77))))
                .isEqualTo("TRANSFER_REPEATED");
        assertThat(reason(exchange.send(w -> w.withdraw(0, ALICE, USD, 1, "rent", 78))))
                .isEqualTo("DUPLICATE_REFERENCE");
    }

    @Test
    @DisplayName("only verified accounts can announce deposits")
    void announcementsNeedVerification() {
        int account = 3;
        for (Kyc kyc : List.of(Kyc.NONE, Kyc.PENDING, Kyc.REJECTED, Kyc.SUSPENDED)) {
            int each = account++;
            open(each, kyc);
            assertThat(reason(exchange.send(w -> w.announceDeposit(0, each, USD, 1, "a"))))
                    .isEqualTo("ACCOUNT_NOT_VERIFIED");
        }
    }

    @Test
    @DisplayName("announcements take no room from withdrawals, and each account has room that others cannot take")
    void shares() {
        TestExchange small = new TestExchange(new ExchangeCore(16, 10));
        small.send(w -> w.addAsset(0, USD, 2, "USD"));
        for (int account : new int[] {ALICE, BOB}) {
            small.send(w -> w.openAccount(0, account));
            small.send(w -> w.changeKyc(0, account, Kyc.VERIFIED));
            small.deposit(account, USD, 100);
        }
        for (int i = 0; i < 10; i++) {
            String reference = "d" + i;
            small.send(w -> w.announceDeposit(0, BOB, USD, 1, reference));
        }
        assertThat(reason(small.send(w -> w.announceDeposit(0, BOB, USD, 1, "more"))))
                .isEqualTo("CAPACITY");
        for (int i = 0; i < 10; i++) {
            String reference = "w" + i;
            assertThat(small.send(w -> w.withdraw(0, BOB, USD, 1, reference)).getLast())
                    .endsWith("state=REQUESTED");
        }
        assertThat(reason(small.send(w -> w.withdraw(0, BOB, USD, 1, "more")))).isEqualTo("CAPACITY");
        for (int i = 0; i < TransferCommands.RESERVED_TRANSFERS; i++) {
            String reference = "r" + i;
            assertThat(small.send(w -> w.withdraw(0, ALICE, USD, 1, "w" + reference))
                            .getLast())
                    .endsWith("state=REQUESTED");
            assertThat(small.send(w -> w.announceDeposit(0, ALICE, USD, 1, reference))
                            .getLast())
                    .endsWith("state=REQUESTED");
        }
    }

    @Test
    @DisplayName("announcements that no bank has claimed expire in slices, also after a snapshot")
    void announcementsExpire() {
        for (int i = 0; i < Announcements.SLICE + 1; i++) {
            announce(1, "d" + i);
        }
        TransferKey claimed = announce(1, "claimed");
        change(claimed, APPROVED);
        change(claimed, SENT);
        withdraw(ALICE, 1, "stays");
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
        assertThat(exchange.core.view().nextMoment()).isEqualTo(exchange.now + Announcements.LIFE_MICROS);

        List<Integer> slices = new ArrayList<>();
        while (exchange.core.view().nextMoment() != Long.MAX_VALUE) {
            exchange.now = exchange.core.view().nextMoment();
            List<String> outputs = exchange.send(w -> w.tick(0));
            assertThat(outputs).allMatch(output -> output.contains("reason=expired") && output.endsWith("CANCELLED"));
            assertThat(exchange.send(w -> w.tick(0))).isEmpty();
            slices.add(outputs.size());
        }
        assertThat(slices).containsExactly(Announcements.SLICE, 1);
        assertThat(change(claimed, PAID).getLast()).endsWith("state=PAID");
    }

    private void open(int account, Kyc kyc) {
        exchange.send(w -> w.openAccount(0, account));
        exchange.send(w -> w.changeKyc(0, account, kyc));
    }

    private boolean isApproved(long amount) {
        withdraw(ALICE, amount, "at " + exchange.core.outputNumber());
        return exchange.outputs.getLast().endsWith("state=APPROVED");
    }

    private TransferKey withdraw(int account, long amount, String reference) {
        long id = exchange.core.outputNumber() + 1;
        exchange.send(w -> w.withdraw(0, account, USD, amount, reference));
        return new TransferKey(account, id, reference);
    }

    private TransferKey announce(long amount, String reference) {
        long id = exchange.core.outputNumber() + 1;
        exchange.send(w -> w.announceDeposit(0, ALICE, USD, amount, reference));
        return new TransferKey(ALICE, id, reference);
    }

    private List<String> change(TransferKey transfer, TransferState state) {
        return exchange.send(w -> w.changeTransfer(0, transfer, state, ""));
    }

    private List<String> correct(TransferKey transfer, TransferType type, long amount, String reference) {
        return exchange.send(w -> w.correctTransfer(0, transfer, type, amount, reference));
    }
}
