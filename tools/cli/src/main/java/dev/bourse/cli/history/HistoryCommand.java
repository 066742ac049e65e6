package dev.bourse.cli.history;

import picocli.CommandLine.Command;

/** {@code bourse history}: has the commands that change the history. */
@Command(
        name = "history",
        description = "Import, correct or delete historical data.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {HistoryImportCommand.class, HistoryDeleteCommand.class})
public final class HistoryCommand implements Runnable {
    @Override
    public void run() {
        throw new IllegalArgumentException("history requires a subcommand: import or delete");
    }
}
