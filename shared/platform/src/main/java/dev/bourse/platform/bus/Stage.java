package dev.bourse.platform.bus;

/** The streams of the analysis and their addresses on the event bus. */
public enum Stage {
    /** Ticks: data to state. */
    TICKS("ticks"),
    /** States: state to classification and web. */
    STATES("states"),
    /** Signals: classification to web. */
    SIGNALS("signals");

    private final String wireName;

    Stage(String wireName) {
        this.wireName = wireName;
    }

    /** Address of a partition's batches, such as {@code ticks.7}. */
    public String address(int partition) {
        return wireName + '.' + partition;
    }

    /** Address at which the sender of a partition's batches takes requests, such as {@code ticks.7.control}. */
    public String control(int partition) {
        return address(partition) + ".control";
    }

    /** Address at which a new sender of a partition's batches announces itself, such as {@code ticks.7.sender}. */
    public String sender(int partition) {
        return address(partition) + ".sender";
    }

    /** Address at which the owner of a partition answers queries, such as {@code states.7.query}. */
    public String query(int partition) {
        return address(partition) + ".query";
    }

    /**
     * Address at which the receiver of a partition's batches saves its progress on request of the owner, such as
     * {@code states.7.safe}.
     */
    public String safe(int partition) {
        return address(partition) + ".safe";
    }

    /** Address at which data answers with the book of another venue. It exists while a feed follows the instrument. */
    public static String venueBook(int instrument) {
        return "books." + instrument;
    }

    /** The name of this stage in addresses and metric labels. */
    public String wireName() {
        return wireName;
    }
}
