package dev.bourse.fix.market;

import dev.bourse.marketdata.market.MarketModel;
import java.util.Optional;
import quickfix.Message;

/** The messages about one subject. A stream remembers what it has sent to the client, so it needs no queue. */
@FunctionalInterface
interface MarketStream {
    /** The next message, or empty if the client is up to date. The first one has the whole state. */
    Optional<Message> next(MarketModel market);
}
