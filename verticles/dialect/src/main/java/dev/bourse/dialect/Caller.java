package dev.bourse.dialect;

import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.call.RateLimiter;
import dev.bourse.gateway.identity.Signatures;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Party;
import java.util.function.Predicate;

/** The sender of a request, with its key and its share of the gateway's rate limits. Immutable. */
public final class Caller {
    final TradingVenue venue;
    final Principal principal;
    final Address address;

    Caller(TradingVenue venue, Principal principal, Address address) {
        this.venue = venue;
        this.principal = principal;
        this.address = address;
    }

    /**
     * Returns the owner of an API key at this address, or fails.
     *
     * @param proof tells whether the request was made with the key's secret
     */
    public Caller authenticate(String key, Predicate<String> proof) {
        return new Caller(venue, signatures().prove(key, proof, address, now()), address);
    }

    public boolean isAuthenticated() {
        return !principal.equals(Principal.PUBLIC);
    }

    /** The user's name, which is empty unless the caller is authenticated. */
    public String user() {
        return principal.user();
    }

    /** False once the key has expired or was revoked. */
    public boolean isLive() {
        return signatures().isLive(principal, now());
    }

    /**
     * Uses up a signature. Returns false if a gateway has accepted it before.
     *
     * @param untilMillis time after which the request is too old anyway
     */
    public boolean useOnce(byte[] signature, long untilMillis) {
        return signatures().useOnce(principal, signature, untilMillis, now());
    }

    /** The party whose quota the caller uses: its user if it is authenticated, otherwise its address. */
    public Party party() {
        return rates().party(principal, address);
    }

    /**
     * Counts a request, and fails if there are too many.
     *
     * @param cancels whether it may use the reserve for cancels
     */
    public void admit(boolean cancels) {
        rates().admit(principal, address, cancels);
    }

    /** Counts the size of an answer, which delays the next requests. */
    public void answered(int bytes) {
        rates().answered(principal, address, bytes);
    }

    /** Whether the key works only from certain networks. */
    public boolean isBoundToNetworks() {
        return signatures().isBoundToNetworks(principal);
    }

    /** The caller's account and orders. */
    public AccountTrader trader() {
        return new AccountTrader(this);
    }

    private Signatures signatures() {
        return venue.gateway.admission().signatures();
    }

    private RateLimiter rates() {
        return venue.gateway.admission().rates();
    }

    private long now() {
        return venue.clock().millis();
    }
}
