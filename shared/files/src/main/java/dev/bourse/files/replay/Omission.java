package dev.bourse.files.replay;

/** The kinds of recorded data that a replay leaves out. */
enum Omission {
    HIDDEN_TRADE("trades with orders that the book does not show"),
    AUCTION_TRADE("trades of auctions, or at another price than that of their order"),
    UNKNOWN_ORDER("events of orders that the recording has not added"),
    PASSED_ORDER("orders from the moment at which a trade has passed them, since their deletion is missing"),
    NO_PRICE("orders and levels without a price above 0"),
    FLEETING_ORDER("orders that came and went in one millisecond without a trade"),
    CLOSING_DELETION("deletions of the whole book with which the file ends"),
    CROSSED_LEVELS("states of the book whose best bid is not below the best ask"),
    NO_SNAPSHOT("messages for which there is no snapshot of the book yet");

    final String words;

    Omission(String words) {
        this.words = words;
    }
}
