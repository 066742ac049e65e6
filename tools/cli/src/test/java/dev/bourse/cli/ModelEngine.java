package dev.bourse.cli;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.EngineFactory;
import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.RuleResult;
import dev.bourse.classification.engine.StateView;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32;

/**
 * A slow engine with a payload of 300 MB. Each megabyte affects the result, and each state needs some thousands of
 * steps.
 */
public final class ModelEngine implements EngineFactory {
    static final String ID = "model";
    private static final long PAYLOAD_BYTES = 300L << 20;
    private static final int BLOCK = 1 << 20;
    private static final int STEPS = 2_000;

    /** Writes a payload of 300 MB, which has mostly zeros. */
    static Path payload(Path file) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.setLength(PAYLOAD_BYTES);
            for (long block = 0; block < PAYLOAD_BYTES; block += BLOCK) {
                out.seek(block);
                out.writeLong(block * 31 + 17);
            }
        }
        return file;
    }

    @Override
    public String id() {
        return ID;
    }

    @Override
    public Engine create(InputStream payload) throws IOException {
        long[] weights = new long[(int) (PAYLOAD_BYTES / BLOCK)];
        for (int block = 0; block < weights.length; block++) {
            byte[] bytes = payload.readNBytes(BLOCK);
            if (bytes.length < BLOCK) {
                throw new IllegalArgumentException("block " + block + " has only " + bytes.length + " bytes");
            }
            CRC32 sum = new CRC32();
            sum.update(bytes);
            weights[block] = sum.getValue();
        }
        return new Model(weights);
    }

    @SuppressWarnings("ArrayRecordComponent") // no code modifies or compares it
    private record Model(long[] weights) implements Engine {
        @Override
        public String id() {
            return ID;
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public Cost cost() {
            return Cost.HEAVY;
        }

        @Override
        public List<String> classes() {
            return List.of("A", "B", "C");
        }

        @Override
        public int restingClass() {
            return RuleResult.NONE;
        }

        @Override
        public void require(StateLayout layout) {
            // It needs only the last price, which every state has.
        }

        @Override
        public Rule rule(Instrument instrument, StateLayout layout) {
            return new Rule() {
                @Override
                public void evaluate(StateView state, RuleResult ruleResult) {
                    long result = state.value(StateField.LAST);
                    for (int step = 0; step < STEPS; step++) {
                        result = result * 6_364_136_223_846_793_005L
                                + weights[(int) Math.floorMod(result, (long) weights.length)];
                    }
                    ruleResult.is((int) Math.floorMod(result >> 20, 3L), 0);
                }

                @Override
                public void inputs(StateView state, Inputs inputs) {
                    inputs.input("last", state.value(StateField.LAST), instrument.priceDecimals());
                }
            };
        }
    }
}
