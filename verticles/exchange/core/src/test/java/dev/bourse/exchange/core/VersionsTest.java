package dev.bourse.exchange.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.core.sequence.VersionInForce;
import dev.bourse.exchange.core.sequence.VersionOffers;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.schema.CoreSchema;
import dev.bourse.exchange.schema.Widening;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.VersionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class VersionsTest {
    private static final int NEXT = DataVersion.NEWEST + 1;
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    /** Version 41 adds eight bytes to a command and an output, and has one more command. */
    private static final CoreSchema GROWN = new CoreSchema(List.of(
            new CoreSchema.Message("Old", 1, true, new TreeMap<>(Map.of(0, 8, 41, 16))),
            new CoreSchema.Message("New", 2, true, new TreeMap<>(Map.of(41, 8))),
            new CoreSchema.Message("Output", 3, false, new TreeMap<>(Map.of(0, 32, 41, 40)))));

    private final ExchangeCore core = new ExchangeCore(16);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[2 * CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private long now = 1_000_000_000;

    @Test
    void theSchemaHasTheNewestVersion() {
        assertThat(MessageHeaderEncoder.SCHEMA_VERSION)
                .as("the attribute version in core.xml")
                .isEqualTo(DataVersion.NEWEST);
    }

    @Test
    void aJournalHasTheVersionOfItsFirstCommand() {
        apply(writer.tick(0));
        assertThat(core.view().version()).isEqualTo(DataVersion.NEWEST);

        writer.tick(0);
        header().version(NEXT);
        assertThatThrownBy(() -> new ExchangeCore(16).apply(buffer, 0, 16, now, new OutputLog()))
                .isInstanceOf(VersionException.class)
                .hasMessageContaining("A newer release wrote it");
    }

    @Test
    void aJournalThatBeginsBeforeTheOldestVersionIsRejectedWithInstructions() {
        int length = writer.tick(0);
        header().version(DataVersion.OLDEST - 1);

        assertThatThrownBy(() -> apply(length))
                .isInstanceOf(VersionException.class)
                .hasMessageEndingWith(DataVersion.HOW_TO_UPGRADE);
        assertThat(core.outputNumber()).isZero();
    }

    @Test
    void theLastMissingOfferSwitchesTheVersionAndSnapshotsFollow() {
        DataVersion.asBuilds(() -> NEXT, () -> {
            apply(writer.tick(0));
            apply(writer.offerVersion(0, 0, 2, NEXT));

            assertThat(apply(writer.offerVersion(0, 1, 2, NEXT))).contains("VersionSwitched", "inForce=" + NEXT);
            ExchangeCore restarted = new ExchangeCore(16);
            SnapshotBytes.restore(SnapshotBytes.of(core), restarted);
            assertThat(restarted.view().version()).isEqualTo(NEXT);
        });
    }

    @Test
    void theVersionStaysUntilAllNodesOfferANewerOneAndABuildWithoutItStops() {
        apply(writer.tick(0));
        assertThat(apply(writer.offerVersion(0, 0, 3, NEXT))).startsWith("VersionOffered");
        assertThat(apply(writer.offerVersion(0, 1, 3, NEXT))).startsWith("VersionOffered");
        assertThat(apply(writer.offerVersion(0, 2, 3, DataVersion.NEWEST))).startsWith("VersionOffered");

        assertThatThrownBy(() -> apply(writer.offerVersion(0, 2, 3, NEXT)))
                .isInstanceOf(VersionException.class)
                .hasMessageStartingWith("the journal from command 5 on has version " + NEXT);
        assertThat(core.view().version()).isEqualTo(DataVersion.NEWEST);
    }

    @Test
    void theOfferOfANodeThatWentBackToItsEarlierBuildExpires() {
        apply(writer.tick(0));
        apply(writer.offerVersion(0, 0, 2, NEXT));
        now += VersionOffers.VALID_MICROS + 1;

        assertThat(apply(writer.offerVersion(0, 1, 2, NEXT))).startsWith("VersionOffered");
    }

    @Test
    void anOfferOfAnImpossibleNodeIsRejected() {
        apply(writer.tick(0));
        for (int[] nodeOf : new int[][] {{-1, 3}, {3, 3}, {0, 0}, {0, 10}}) {
            assertThat(apply(writer.offerVersion(0, nodeOf[0], nodeOf[1], NEXT)))
                    .contains("MALFORMED");
        }
    }

    @Test
    void theCommandOfANewerSenderIsObeyedUnlessItUsesANewerField() {
        apply(writer.tick(0));
        int length = writer.openAccount(1, 7);
        header().version(NEXT).blockLength(length - HEADER + 8);
        buffer.putLong(length, 1);
        assertThat(apply(length + 8)).contains("UNKNOWN_VERSION");

        buffer.putLong(length, 0);
        assertThat(apply(length + 8)).startsWith("AccountOpened");
    }

    @Test
    void untilTheSwitchANewerBuildRejectsAndWritesWhatTheOlderOneDoes() {
        VersionInForce version = new VersionInForce(GROWN);
        version.set(40);
        buffer.putLong(HEADER + 8, 1);
        assertThat(List.of(check(version, 1, 8), check(version, 1, 16), check(version, 2, 8)))
                .containsExactly(RejectReason.NULL_VAL, RejectReason.UNKNOWN_VERSION, RejectReason.UNKNOWN_TEMPLATE);
        header().templateId(3).blockLength(40).version(41);
        assertThat(version.narrow(buffer, 40)).isEqualTo(32);
        MessageHeaderDecoder written = new MessageHeaderDecoder().wrap(buffer, 0);
        assertThat(List.of(written.blockLength(), written.version())).containsExactly(32, 40);

        version.set(41);
        assertThat(List.of(check(version, 1, 8), check(version, 1, 16), check(version, 2, 8)))
                .containsOnly(RejectReason.NULL_VAL);
    }

    @Test
    void anOldMessageGetsZerosForTheFieldsThatItLacks() {
        Widening widening = new Widening(GROWN, true);
        buffer.setMemory(0, 64, (byte) 1);
        header().templateId(1).blockLength(8);

        assertThat(widening.widen(buffer, 0)).isTrue();
        assertThat(widening.length()).isEqualTo(HEADER + 16);
        assertThat(widening.message().getLong(HEADER)).isEqualTo(0x0101010101010101L);
        assertThat(widening.message().getLong(HEADER + 8)).isZero();
        assertThat(GROWN.since(1, 8)).isEqualTo(41);
        assertThat(GROWN.since(1, 7)).isZero();
    }

    private RejectReason check(VersionInForce version, int templateId, int blockLength) {
        header().schemaId(MessageHeaderEncoder.SCHEMA_ID).templateId(templateId).blockLength(blockLength);
        return version.check(buffer, 0, HEADER + blockLength, new MessageHeaderDecoder().wrap(buffer, 0));
    }

    private MessageHeaderEncoder header() {
        return new MessageHeaderEncoder().wrap(buffer, 0);
    }

    private String apply(int length) {
        List<String> outputs = new ArrayList<>();
        core.apply(
                buffer, 0, length, now, (output, offset, size) -> outputs.add(new MessageText().text(output, offset)));
        return String.join("\n", outputs);
    }
}
