package dev.bourse.files.replay;

/** The kinds of recorded data that a replay leaves out. */
enum Omission {
    HIDDEN_TRADE("trades against hidden orders"),
    AUCTION_TRADE("auction trades, and trades at a price other than the order's"),
    UNKNOWN_ORDER("events for orders that were never added in the recording"),
    PASSED_ORDER("stale orders that were traded through but never deleted"),
    NO_PRICE("orders and levels without a positive price"),
    FLEETING_ORDER("orders added and removed within one millisecond without trading"),
    CLOSING_DELETION("deletions that clear the book at the end of the file"),
    CROSSED_LEVELS("locked or crossed book states"),
    NO_SNAPSHOT("messages before the first order book snapshot");

    final String words;

    Omission(String words) {
        this.words = words;
    }
}
