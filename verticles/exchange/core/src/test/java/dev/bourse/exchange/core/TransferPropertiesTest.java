package dev.bourse.exchange.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.core.LedgerModel.Place;
import dev.bourse.exchange.core.LedgerModel.Units;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

class TransferPropertiesTest {
    private static final int ACCOUNTS = 3;
    private static final int ASSETS = 2;
    private static final int INSTRUMENT = 1;
    private static final BigInteger ONE = BigInteger.ONE;

    enum Action {
        DEPOSIT,
        ANNOUNCE,
        WITHDRAW,
        WITHDRAW_FEES,
        APPROVE,
        SEND,
        PAY,
        CANCEL,
        FAIL,
        FREEZE,
        REFUSE,
        CORRECT_UP,
        CORRECT_DOWN,
        BUY,
        SELL,
        KILL,
        RELEASE,
        SET_RULE,
        RESTORE
    }

    /** A command. {@code pick} selects the transfer to change, counted from the latest one. */
    record Step(Action action, int account, int asset, int amount, int pick) {}

    @Provide
    Arbitrary<List<Step>> steps() {
        return Combinators.combine(
                        Arbitraries.of(Action.class),
                        Arbitraries.integers().between(1, ACCOUNTS),
                        Arbitraries.integers().between(1, ASSETS),
                        Arbitraries.integers().between(0, 2_000),
                        Arbitraries.integers().between(0, 5))
                .as(Step::new)
                .list()
                .ofMaxSize(400);
    }

    @Property(tries = 200)
    @Label("no sequence of transfers, trades and restarts makes or loses money, and a replay gives the same state")
    void moneyIsNeitherMadeNorLost(@ForAll("steps") List<Step> steps) {
        Run run = new Run();
        for (Step step : steps) {
            run.apply(step);
            run.check();
        }
        assertThat(run.replayed().stateHash()).isEqualTo(run.core.stateHash());
    }

    /** An exchange and the world outside of it, which has what the accounts do not have. */
    private static final class Run {
        private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
        private final CommandWriter writer = new CommandWriter(buffer);
        private final List<byte[]> journal = new ArrayList<>();
        private final LedgerModel ledger = new LedgerModel();
        private final List<TransferKey> transfers = new ArrayList<>();
        private final List<Step> terms = new ArrayList<>();
        private final long[] outside = new long[ASSETS + 1];
        private ExchangeCore core = new ExchangeCore(16);
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private int references;

        Run() {
            ledger.instruments.put(
                    INSTRUMENT, new Units(2, 1, ONE, ONE, BigInteger.valueOf(30), BigInteger.valueOf(70)));
            send(w -> w.addAsset(0, 1, 2, "USD"));
            send(w -> w.addAsset(0, 2, 0, "ACME"));
            send(w -> w.lengthOf(w.instrument(0, INSTRUMENT, 2, 1, "ACME/USD")
                    .makerFeeBps(30)
                    .takerFeeBps(70)));
            send(w -> w.changePhase(0, INSTRUMENT, Phase.CONTINUOUS));
            for (int account = 1; account <= ACCOUNTS; account++) {
                int each = account;
                send(w -> w.openAccount(0, each));
                send(w -> w.changeKyc(0, each, Kyc.VERIFIED));
            }
        }

        void apply(Step step) {
            int account = step.account();
            switch (step.action()) {
                case DEPOSIT -> {
                    if (begin(step, w -> w.deposit(0, account, step.asset(), step.amount(), ++references))) {
                        outside[step.asset()] -= step.amount();
                    }
                }
                case ANNOUNCE ->
                    begin(step, w -> w.announceDeposit(0, account, step.asset(), step.amount(), nextText()));
                case WITHDRAW -> begin(step, w -> w.withdraw(0, account, step.asset(), step.amount(), ++references));
                case WITHDRAW_FEES ->
                    begin(
                            new Step(Action.WITHDRAW, 0, 1, step.amount() / 100, 0),
                            w -> w.withdraw(0, 0, 1, step.amount() / 100, ++references));
                case APPROVE -> change(step, TransferState.APPROVED);
                case SEND -> change(step, TransferState.SENT);
                case CANCEL -> change(step, TransferState.CANCELLED);
                case FAIL -> change(step, TransferState.FAILED);
                case FREEZE -> send(w -> w.setWithdrawalFreeze(0, OptionalInt.of(account), step.pick() == 0));
                case PAY -> {
                    change(step, TransferState.SENT);
                    change(step, TransferState.PAID);
                }
                case REFUSE -> change(step, TransferState.REFUSED);
                case CORRECT_UP -> correct(step, TransferType.DEPOSIT);
                case CORRECT_DOWN -> correct(step, TransferType.WITHDRAWAL);
                case BUY -> order(step, Side.BUY);
                case SELL -> order(step, Side.SELL);
                case KILL -> send(w -> w.setKillSwitch(0, account, true));
                case RELEASE -> send(w -> w.setKillSwitch(0, account, false));
                case SET_RULE -> send(w -> w.setApprovalLimit(0, step.asset(), step.amount()));
                case RESTORE -> {
                    byte[] snapshot = SnapshotBytes.of(core);
                    core = new ExchangeCore(16);
                    SnapshotBytes.restore(snapshot, core);
                }
            }
        }

        /** Checks that accounts and world have nothing together, and that each balance is that of the ledger. */
        void check() {
            for (int asset = 1; asset <= ASSETS; asset++) {
                long sum = outside[asset];
                for (int account = 0; account <= ACCOUNTS; account++) {
                    Place place = new Place(account, asset);
                    long available = core.view().available(account, asset);
                    long held = core.view().held(account, asset);
                    assertThat(available).isNotNegative().isEqualTo(amount(ledger.available.get(place)));
                    assertThat(held).isNotNegative().isEqualTo(amount(ledger.held.get(place)));
                    sum += available + held;
                }
                assertThat(sum).isZero();
            }
        }

        ExchangeCore replayed() {
            ExchangeCore fresh = new ExchangeCore(16);
            journal.forEach(command ->
                    fresh.apply(new UnsafeBuffer(command), 0, command.length, 1, (message, offset, length) -> {}));
            return fresh;
        }

        private boolean begin(Step step, ToIntFunction<CommandWriter> command) {
            long id = core.outputNumber() + 1;
            boolean accepted = send(command);
            if (accepted) {
                transfers.add(new TransferKey(step.account(), id, String.valueOf(references)));
                terms.add(step);
            }
            return accepted;
        }

        private void change(Step step, TransferState state) {
            int index = transfers.size() - 1 - step.pick();
            if (index >= 0
                    && send(w -> w.changeTransfer(0, transfers.get(index), state, ""))
                    && state == TransferState.PAID) {
                Step paid = terms.get(index);
                outside[paid.asset()] += paid.action() == Action.WITHDRAW ? paid.amount() : -paid.amount();
            }
        }

        private void correct(Step step, TransferType type) {
            int index = transfers.size() - 1 - step.pick();
            if (index >= 0 && send(w -> w.correctTransfer(0, transfers.get(index), type, step.amount(), nextText()))) {
                outside[terms.get(index).asset()] += type == TransferType.WITHDRAWAL ? step.amount() : -step.amount();
            }
        }

        private void order(Step step, Side side) {
            send(w -> {
                w.place(0, step.account(), INSTRUMENT)
                        .side(side)
                        .orderType(OrderType.LIMIT)
                        .price(95 + step.pick())
                        .quantity(1 + step.amount() / 100);
                return CommandWriter.PLACE;
            });
        }

        private String nextText() {
            return String.valueOf(++references);
        }

        /** Applies a command. Returns whether it was accepted. */
        private boolean send(ToIntFunction<CommandWriter> command) {
            byte[] message = new byte[command.applyAsInt(writer)];
            buffer.getBytes(0, message);
            journal.add(message);
            boolean[] accepted = {true};
            core.apply(buffer, 0, message.length, 1, (bytes, offset, length) -> {
                accepted[0] &= header.wrap(bytes, offset).templateId() != RejectedDecoder.TEMPLATE_ID;
                ledger.onOutput(bytes, offset, length);
            });
            return accepted[0];
        }

        private static long amount(@Nullable BigInteger amount) {
            return amount == null ? 0 : amount.longValueExact();
        }
    }
}
