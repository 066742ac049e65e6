package dev.bourse.exchange.core.table;

import dev.bourse.exchange.core.sequence.ClientId;
import java.util.Arrays;

/**
 * A hash table that finds the entry of an id. It is divided into lines of {@value #LINE} slots. An entry is in the line
 * of its hash, or in one of the next lines if that one was full. Each line counts the entries that did not fit into it.
 *
 * <p>A slot contains an entry and seven bits of its hash, and {@link ClientIds} stores the slot of each entry. Adding
 * an id therefore touches one cache line and no other id. Removing an id writes its slot without reading it. Not
 * thread-safe.
 */
final class ClientIdIndex {
    /** Maximum entry number. */
    static final int MAX_ENTRY = (1 << 25) - 1;

    private static final int LINE = 16;
    private static final int MIN_LINES = 16;
    /** Start of the first line. Lines are cache lines if the array itself starts at a cache line. */
    private static final int FIRST = 12;
    /** Flag of a slot whose entry is not in the line of its hash. */
    private static final int AWAY = Integer.MIN_VALUE;

    /** Above this many entries, the table uses all reserved memory at once, because orders wait during each rebuild. */
    private static final int CHEAP_TO_REBUILD = 8_192;

    private final ClientIds ids;
    /**
     * Each slot contains an entry number and, above it, seven bits of its hash that are not all 0. An empty slot is 0.
     */
    private int[] slots = new int[MIN_LINES * LINE + FIRST];

    private int[] passedBy = new int[MIN_LINES];

    /** The lines in use. The arrays have more if memory was reserved. */
    private int lines = MIN_LINES;

    ClientIdIndex(ClientIds ids) {
        this.ids = ids;
    }

    /** Returns the entry of an id, or {@link ClientIds#NONE}. */
    int find(ClientId id, long hash) {
        int tag = tag(hash);
        int line = line(hash);
        while (true) {
            int first = FIRST + line * LINE;
            for (int i = first; i < first + LINE; i++) {
                int slot = slots[i];
                if ((slot & ~MAX_ENTRY) == tag && ids.matches(slot & MAX_ENTRY, id)) {
                    return slot & MAX_ENTRY;
                }
            }
            if (passedBy[line] == 0) {
                return ClientIds.NONE;
            }
            line = next(line);
        }
    }

    long readAhead(long hash) {
        return (long) slots[FIRST + line(hash) * LINE]
                + slots[FIRST + line(hash) * LINE + LINE - 1]
                + passedBy[line(hash)];
    }

    /** Returns the most likely entry of an id without reading the id. If there is none, returns any entry. */
    int guess(long hash) {
        int first = FIRST + line(hash) * LINE;
        int tag = tag(hash);
        for (int i = first; i < first + LINE; i++) {
            if ((slots[i] & ~MAX_ENTRY) == tag) {
                return slots[i] & MAX_ENTRY;
            }
        }
        return 0;
    }

    /** Adds an entry and returns its slot. */
    int add(int entry, long hash) {
        int line = line(hash);
        int away = 0;
        while (true) {
            int first = FIRST + line * LINE;
            for (int i = begin(hash); i < begin(hash) + LINE; i++) {
                int at = first + (i & (LINE - 1));
                if (slots[at] == 0) {
                    slots[at] = tag(hash) | entry;
                    return at | away;
                }
            }
            passedBy[line]++;
            line = next(line);
            away = AWAY;
        }
    }

    /** Removes an entry from its slot. */
    void remove(int entry, int slot) {
        int at = slot & ~AWAY;
        slots[at] = 0;
        if (slot < 0) {
            int own = (at - FIRST) / LINE;
            for (int line = line(ids.hash(entry)); line != own; line = next(line)) {
                passedBy[line]--;
            }
        }
    }

    /** Returns the number of entries for which there is room. */
    int capacity() {
        return lines * LINE / 2;
    }

    /** Returns whether a table without reserved memory is full with this number of entries. */
    static boolean doublesAt(int entries) {
        return entries == lines(entries) * LINE / 2;
    }

    /** Removes all entries and makes room for this number of entries. */
    void clear(int entries) {
        Arrays.fill(slots, 0, FIRST + lines * LINE, 0);
        Arrays.fill(passedBy, 0, lines, 0);
        reserve(entries);
        lines = entries > CHEAP_TO_REBUILD ? passedBy.length : lines(entries);
    }

    /** Allocates the memory for this number of entries. */
    void reserve(int entries) {
        if (lines(entries) > passedBy.length) {
            slots = Arrays.copyOf(slots, lines(entries) * LINE + FIRST);
            passedBy = Arrays.copyOf(passedBy, lines(entries));
        }
    }

    private static int lines(int entries) {
        return Math.max(MIN_LINES, Integer.highestOneBit(Math.max(1, entries - 1)) * 4 / LINE);
    }

    private int next(int line) {
        return (line + 1) & (lines - 1);
    }

    private int line(long hash) {
        return (int) (hash >>> Integer.SIZE) & (lines - 1);
    }

    private static int begin(long hash) {
        return (int) hash & (LINE - 1);
    }

    private static int tag(long hash) {
        int tag = (int) hash & ~MAX_ENTRY;
        return tag == 0 ? MAX_ENTRY + 1 : tag;
    }
}
