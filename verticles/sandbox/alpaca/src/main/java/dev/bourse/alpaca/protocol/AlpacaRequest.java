package dev.bourse.alpaca.protocol;

import dev.bourse.dialect.AccountTrader;
import dev.bourse.dialect.Caller;

/**
 * A REST request whose caller is known.
 *
 * @param variable the decoded part of the path that the route has as {@code {}}, or empty
 */
public record AlpacaRequest(Caller caller, String variable, AlpacaFields query, AlpacaFields body) {
    /** The caller's account and orders. */
    public AccountTrader trader() {
        return caller.trader();
    }
}
