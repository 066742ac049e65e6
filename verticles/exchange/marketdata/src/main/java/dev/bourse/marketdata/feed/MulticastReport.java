package dev.bourse.marketdata.feed;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Describes the gaps of a sector while they happen, and its state on request. */
public final class MulticastReport implements FeedListener {

    private final int sector;
    private final Consumer<String> out;
    private final Map<Integer, Long> reportedMessages = new HashMap<>();

    /** @param out receives each line of text */
    public MulticastReport(int sector, Consumer<String> out) {
        this.sector = sector;
        this.out = out;
    }

    @Override
    public void lineGap(int line, long after, long until) {
        print("line " + letter(line) + " skipped " + range(after, until));
    }

    @Override
    public void gapFound(long after, long until) {
        print("gap " + range(after, until) + ", requested");
    }

    @Override
    public void gapFilled(long after, long until) {
        print("gap " + range(after, until) + " filled");
    }

    @Override
    public void lost() {
        print("events lost, waiting for snapshots");
    }

    /** Describes the state. A line without a message since the last call is silent. */
    public void summarise(FeedReceiver feed) {
        long books = feed.instruments().values().stream()
                .filter(ReceivedInstrument::isComplete)
                .count();
        StringBuilder text = new StringBuilder(feed.sector()
                .map(found -> "%s at %d, books %d/%d, gaps %d, lost %d"
                        .formatted(found.name(), feed.number(), books, found.instruments(), feed.gaps(), feed.losses()))
                .orElse("no heartbeat yet"));
        for (int index = 0; index < feed.lines().size(); index++) {
            FeedLine line = feed.lines().get(index);
            boolean silent = line.messages() == reportedMessages.getOrDefault(index, 0L);
            reportedMessages.put(index, line.messages());
            text.append(" | ")
                    .append(letter(index))
                    .append(silent ? " silent" : " first %d, gaps %d".formatted(line.first(), line.gaps()));
        }
        print(text.toString());
    }

    private void print(String text) {
        out.accept("sector " + sector + ": " + text);
    }

    private static String range(long after, long until) {
        return (after + 1) + " to " + until;
    }

    private static char letter(int line) {
        return (char) ('A' + line);
    }
}
