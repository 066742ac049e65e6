package dev.bourse.exchange.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedEncoder;
import dev.bourse.market.snapshot.ByteSnapshot;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A replica that opens another account than the leader did stands for a build with a changed rule. */
class OutputChecksumsTest {
    private static final int COMMANDS = 3_000;

    private final Replica leader = new Replica().open(1, COMMANDS);

    @Test
    void theJournalVerifiesAllOutputsOfAnEqualReplica() {
        Replica follower = new Replica().open(1, COMMANDS);
        follower.read(leader);

        assertThat(follower.exchange.verified()).isEqualTo(COMMANDS);
        assertThat(follower.proposed).isEqualTo(leader.proposed);
    }

    @Test
    void theFirstOutputThatDiffersIsNamedWithItsCommand() {
        Replica changed = new Replica().open(1, 699).open(9_000, 9_001).open(702, COMMANDS);

        assertThatThrownBy(() -> changed.read(leader))
                .isInstanceOf(DivergenceException.class)
                .hasMessageStartingWith("output 700 of command 700 differs");
        assertThat(changed.exchange.verified()).isEqualTo(699);
    }

    @Test
    void aSnapshotDoesNotHideADifference() {
        ByteSnapshot saved = ByteSnapshot.saving(ByteOrder.BIG_ENDIAN);
        new Replica().open(1, 1_999).open(9_000, 9_000).exchange.transfer(saved);
        Replica restarted = new Replica();
        restarted.exchange.transfer(ByteSnapshot.loading(saved.toByteArray(), ByteOrder.BIG_ENDIAN));
        restarted.open(2_001, COMMANDS);

        assertThatThrownBy(() -> restarted.read(leader)).hasMessageStartingWith("output 2000 of command 2000 differs");
    }

    @Test
    void aMissingOutputIsADifference() {
        assertThatThrownBy(() -> new Replica().open(1, COMMANDS - 1).read(leader))
                .hasMessageContaining("this build does not produce that output");
    }

    @Test
    void anOperatorCanExcuseOutputs() {
        Replica changed = new Replica().open(9_000, 9_000).open(2, COMMANDS);
        changed.excused = 1;
        changed.read(leader);

        assertThat(changed.exchange.verified()).isEqualTo(COMMANDS);
    }

    @Test
    void aRejectionHasTheChecksumThatItHadWithoutRuleAndField() {
        UnsafeBuffer plain = new UnsafeBuffer(new byte[Messages.HEADER + RejectedEncoder.BLOCK_LENGTH]);
        MessageHeaderEncoder header = new MessageHeaderEncoder();
        RejectedEncoder rejected = new RejectedEncoder().wrapAndApplyHeader(plain, 0, header);
        rejected.reason(RejectReason.INVALID_PRICE).rule((short) 1).field("price");
        DirectBuffer explained = checksumOf(plain, plain.capacity());

        header.blockLength(RejectedEncoder.ruleEncodingOffset());
        int length = Messages.HEADER + RejectedEncoder.ruleEncodingOffset();
        assertThat(checksumOf(plain, length)).isEqualTo(explained);

        rejected.reason(RejectReason.INVALID_QUANTITY);
        assertThat(checksumOf(plain, length)).isNotEqualTo(explained);
    }

    private static DirectBuffer checksumOf(DirectBuffer output, int length) {
        Replica listener = new Replica();
        OutputChecksums checksums = new OutputChecksums(listener);
        checksums.add(output, 0, length, 1);
        checksums.flush();
        return listener.proposed.getFirst();
    }

    @Test
    void aClientCannotSendChecksums() {
        DirectBuffer forged = leader.proposed.getFirst();

        assertThat(new Replica().exchange.apply(forged, 0, forged.capacity(), 5, 1))
                .isFalse();
    }

    private static final class Replica implements SequencedExchange.Listener {
        final SequencedExchange exchange = new SequencedExchange(16, this);
        final List<DirectBuffer> proposed = new ArrayList<>();
        long excused;

        Replica open(int first, int last) {
            UnsafeBuffer command = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
            CommandWriter writer = new CommandWriter(command);
            for (int account = first; account <= last; account++) {
                exchange.apply(command, 0, writer.openAccount(0, account), 1);
            }
            exchange.passTime(1);
            return this;
        }

        void read(Replica leader) {
            leader.proposed.forEach(message -> exchange.apply(message, 0, message.capacity(), -1, 1));
        }

        @Override
        public void onChecksums(DirectBuffer buffer, int length) {
            byte[] copy = new byte[length];
            buffer.getBytes(0, copy);
            proposed.add(new UnsafeBuffer(copy));
        }

        @Override
        public boolean waivesChecksum(long number) {
            return number <= excused;
        }

        @Override
        public void onAnswers(DirectBuffer buffer, int length, boolean refused) {}

        @Override
        public void onOutputs(long first, int outputs, DirectBuffer buffer, int length) {}
    }
}
