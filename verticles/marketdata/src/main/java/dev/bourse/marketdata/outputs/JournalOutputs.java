package dev.bourse.marketdata.outputs;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.journal.JournalException;
import dev.bourse.exchange.journal.JournalReader;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.OutputReplay;
import dev.bourse.platform.config.StartFailure;
import java.io.IOException;
import java.nio.file.Path;

/** The outputs of a recorded session. A core in this process applies the commands of a journal file, up to its end. */
public final class JournalOutputs {
    private static final int EXPECTED_ORDERS = 100_000;

    private JournalOutputs() {}

    /**
     * A source that reads a journal once, from its start. A fault in the journal is permanent.
     *
     * @throws StartFailure if the journal cannot be opened
     */
    public static FollowedOutputs.Source source(Path file) {
        FollowedOutputs opened = new OutputReplay(open(file), 1, Long.MAX_VALUE);
        return new FollowedOutputs.Source() {
            @Override
            public FollowedOutputs open(long from) {
                return opened;
            }

            @Override
            public FollowedOutputs lasting(long from) {
                return opened;
            }
        };
    }

    private static Commands open(Path file) {
        try {
            return new Commands(file, new JournalReader(file), new ExchangeCore(EXPECTED_ORDERS));
        } catch (IOException | JournalException unreadable) {
            throw new StartFailure("marketdata.journal: " + unreadable.getMessage(), unreadable);
        }
    }

    private record Commands(Path file, JournalReader journal, ExchangeCore core) implements OutputReplay.Commands {
        @Override
        public long outputNumber() {
            return core.outputNumber();
        }

        @Override
        public long time() {
            return core.timestamp();
        }

        @Override
        public boolean apply(OutputConsumer output) {
            try {
                boolean read = journal.next();
                if (read) {
                    journal.applyTo(core, output);
                }
                return read;
            } catch (IOException | JournalException damaged) {
                throw new IllegalStateException(damaged.getMessage(), damaged);
            }
        }

        @Override
        public String name() {
            return "journal " + file;
        }

        @Override
        public void close() {
            try {
                journal.close();
            } catch (IOException failed) {
                throw new IllegalStateException("cannot close " + file, failed);
            }
        }
    }
}
