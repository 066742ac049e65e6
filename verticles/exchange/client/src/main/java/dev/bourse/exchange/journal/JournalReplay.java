package dev.bourse.exchange.journal;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.OutputConsumer;
import java.io.IOException;
import java.nio.file.Path;

/** Applies a journal to a core. */
public final class JournalReplay {
    private JournalReplay() {}

    /**
     * Applies the commands that are not in the core yet.
     *
     * @param until number of the last command to apply
     * @throws IOException if the file cannot be read
     * @throws JournalException if the journal is invalid. The commands before the invalid record were applied
     */
    public static void replay(Path journal, long until, ExchangeCore core, OutputConsumer output)
            throws IOException, JournalException {
        try (JournalReader reader = new JournalReader(journal)) {
            while (reader.number() < until && reader.next()) {
                if (reader.number() > core.commandNumber()) {
                    reader.applyTo(core, output);
                }
            }
        }
    }
}
