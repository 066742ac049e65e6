package dev.bourse.cli.history;

import picocli.CommandLine.Command;

/** {@code bourse history}: has the commands that change the history. */
@Command(
        name = "history",
        description = "Imports files into the history, for queries in SQL.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = HistoryImportCommand.class)
public final class HistoryCommand implements Runnable {
    @Override
    public void run() {
        throw new IllegalArgumentException("history needs the command import");
    }
}
