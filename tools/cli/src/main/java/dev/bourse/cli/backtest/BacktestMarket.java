package dev.bourse.cli.backtest;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Files, a recording of books, or the crowd. Its data is read once, and serves any number of runs on any threads. */
interface BacktestMarket extends AutoCloseable {
    /** The symbols of its instruments. */
    List<String> symbols();

    /** Lets a run join a new copy of the market, and plays it until it ends or the trader stops. */
    void play(BacktestRun run) throws IOException;

    /** The settings that are needed to repeat a run, by name. */
    Map<String, String> describe(long seed);

    /** Sentences about doubtful data. */
    List<String> warnings();

    /** Prints a summary of the input, and returns the command's exit code. Only the first call does anything. */
    int conclude() throws IOException;

    @Override
    void close() throws IOException;
}
