package dev.bourse.exchange.state;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The history of an exchange: the timelines that lead to the current one, oldest first. Outputs are numbered without
 * gaps along it. After a restore, a number alone therefore no longer says which output is meant, and a store keeps the
 * history beside the number of its last output:
 *
 * <pre>{@code
 * switch (ofExchange.locate(Timelines.parse(row.timelines()), row.output())) {
 *     case Timelines.OnHistory same -> continueAfter(row.output());
 *     case Timelines.Abandoned branch -> rewindTo(branch.fork());
 *     case Timelines.Later later -> waitOrRefuse();
 *     case Timelines.Foreign other -> refuse();
 * }
 * }</pre>
 *
 * <p>Immutable, and a value for a {@link dev.bourse.market.snapshot.Snapshot}.
 */
public record Timelines(List<Timeline> all) {
    /** The history before the first {@code TimelineBegan}. */
    public static final Timelines NONE = new Timelines(List.of());

    private static final Pattern TIMELINE = Pattern.compile("(\\d{1,3}):([0-7][0-9a-f]{15})@(\\d{1,18})");

    /** Copies the list. */
    public Timelines {
        all = List.copyOf(all);
    }

    /** Where a stored position lies, seen from a history. */
    public sealed interface Place {}

    /** The stored outputs belong to this history, as far as it is known. */
    public record OnHistory() implements Place {}

    /**
     * The position is on a branch that a restore has abandoned.
     *
     * @param fork the last output that both have in common. The stored ones after it are lost
     */
    public record Abandoned(long fork) implements Place {}

    /**
     * The position is on a later timeline than the history has. Either the history has not been read that far yet, or
     * the journal is a copy from before the restore.
     *
     * @param fork the last output that both can have in common
     */
    public record Later(long fork) implements Place {}

    /** The position belongs to another exchange. */
    public record Foreign() implements Place {}

    /** Returns the random id of the exchange, or 0 before its first timeline. */
    public long exchange() {
        return all.isEmpty() ? 0 : all.getFirst().id();
    }

    /** Returns the newest timeline, or {@link Timeline#NONE}. */
    public Timeline current() {
        return all.isEmpty() ? Timeline.NONE : all.getLast();
    }

    /** Returns the history after a further timeline has begun. */
    public Timelines with(Timeline next) {
        List<Timeline> longer = new ArrayList<>(all);
        longer.add(next);
        return new Timelines(longer);
    }

    /** Returns the history as it was after an output. */
    public Timelines upTo(long output) {
        return new Timelines(
                all.stream().filter(timeline -> timeline.fork() < output).toList());
    }

    /**
     * Locates a position. A position without a timeline is part of every history.
     *
     * @param stored the history that was stored with the position
     * @param output the last output that the store has
     */
    public Place locate(Timelines stored, long output) {
        List<Timeline> theirs = stored.upTo(output).all();
        int common = 0;
        while (common < Math.min(all.size(), theirs.size()) && all.get(common).equals(theirs.get(common))) {
            common++;
        }
        if (theirs.isEmpty()) {
            return new OnHistory();
        }
        long theirEnd = common < theirs.size() ? theirs.get(common).fork() : output;
        if (common == all.size()) {
            return common == theirs.size() ? new OnHistory() : new Later(theirEnd);
        }
        if (common == 0) {
            return new Foreign();
        }
        long fork = Math.min(theirEnd, all.get(common).fork());
        return fork < output ? new Abandoned(fork) : new OnHistory();
    }

    /** Returns the number of the output that has an id, see {@link Timeline#idOf}, or 0 if a restore has lost it. */
    public long outputOf(long id) {
        for (Timeline timeline : all) {
            long output = id - timeline.idOf(0);
            if (output > timeline.fork() && includes(timeline.number(), output)) {
                return output;
            }
        }
        return all.isEmpty() || id <= all.getFirst().fork() ? id : 0;
    }

    /** Returns whether an output of the timeline with this number is part of the history, or can still become so. */
    public boolean includes(int timeline, long output) {
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).number() == timeline) {
                return i + 1 == all.size() || output <= all.get(i + 1).fork();
            }
        }
        return false;
    }

    /** Returns an id as people see it, with 16 hexadecimal digits. */
    public static String name(long id) {
        return HexFormat.of().toHexDigits(id);
    }

    /** Returns "exchange 3f2a... on timeline 2", for messages. */
    public String describe() {
        return all.isEmpty()
                ? "no exchange"
                : "exchange " + name(exchange()) + " on timeline " + current().number();
    }

    /** Returns the form for tables and files: {@code number:id@fork} for each timeline, with spaces between them. */
    public String text() {
        return all.stream()
                .map(timeline -> timeline.number() + ":" + name(timeline.id()) + "@" + timeline.fork())
                .collect(Collectors.joining(" "));
    }

    /**
     * Reads the result of {@link #text}.
     *
     * @throws IllegalArgumentException if it is something else
     */
    public static Timelines parse(String text) {
        List<Timeline> read = new ArrayList<>();
        for (String part : text.isEmpty() ? List.<String>of() : List.of(text.split(" ", -1))) {
            Matcher found = TIMELINE.matcher(part);
            if (!found.matches()) {
                throw new IllegalArgumentException("the timeline '" + part + "' must have the form number:id@fork");
            }
            read.add(new Timeline(
                    Integer.parseInt(found.group(1)),
                    HexFormat.fromHexDigitsToLong(found.group(2)),
                    Long.parseLong(found.group(3))));
        }
        return new Timelines(read);
    }
}
