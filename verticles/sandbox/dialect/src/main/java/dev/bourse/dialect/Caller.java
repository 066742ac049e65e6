package dev.bourse.dialect;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.RateLimiter;
import dev.bourse.admin.identity.Signatures;
import dev.bourse.dialect.BrokerRouting.Transit;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Party;
import io.vertx.core.MultiMap;
import java.util.Objects;
import java.util.function.Predicate;

/** The sender of a request, with its key and its share of the gateway's rate limits. Immutable. */
public final class Caller {
    /**
     * A header with {@code KEY:SECRET} of the trader who stands in for foreign keys. A sandbox's front sets it for
     * requests from the sealed network. A real market ignores it.
     */
    public static final String STAND_IN = "Bourse-Stand-In";

    /** A header by which a sandbox's front tells its clients apart, which all have the address of loopback. */
    public static final String MACHINE = "Bourse-Machine";

    final TradingVenue venue;
    final Principal principal;
    final Address address;
    private final FrontHeaders front;

    /** The values of {@link #STAND_IN}, {@link #MACHINE} and {@link BrokerRouting#HEADER}, each empty if absent. */
    private record FrontHeaders(String standIn, String machine, String transit) {}

    /** The sender of a request that has not been authenticated. */
    Caller(TradingVenue venue, Address address, MultiMap headers) {
        this.venue = venue;
        this.address = address;
        principal = Principal.PUBLIC;
        front = venue.isSandbox()
                ? new FrontHeaders(
                        Objects.toString(headers.get(STAND_IN), ""),
                        Objects.toString(headers.get(MACHINE), ""),
                        Objects.toString(headers.get(BrokerRouting.HEADER), ""))
                : new FrontHeaders("", "", "");
    }

    private Caller(Caller anonymous, Principal principal) {
        this.principal = principal;
        venue = anonymous.venue;
        address = anonymous.address;
        front = anonymous.front;
    }

    /**
     * Returns the owner of an API key at this address, or the {@linkplain #STAND_IN stand-in} for a foreign key, or
     * fails.
     *
     * @param proof tells whether the request was made with the key's secret
     */
    public Caller authenticate(String key, Predicate<String> proof) {
        String[] standIn = front.standIn().split(":", 2);
        return standIn.length == 2 && signatures().isForeign(key, proof)
                ? new Caller(this, signatures().principal(standIn[0], standIn[1], address, now()))
                : new Caller(this, signatures().prove(key, proof, address, now()));
    }

    /** The same without a proof, which only a sandbox may accept. A revoked key then looks like a foreign one. */
    public Caller identify(String key) {
        boolean known = !signatures().isForeign(key, _ -> false);
        return authenticate(key, _ -> known && venue.isSandbox());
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

    /** What a venue that limits by IP address takes for one client. */
    public Party machine() {
        return front.machine().isEmpty() ? Party.of(address) : Party.of("machine " + front.machine());
    }

    /**
     * Counts a request, and fails if there are too many. A sandbox has only the dialect's limits, so that it refuses
     * nothing that the real venue accepts.
     *
     * @param cancels whether it may use the reserve for cancels
     */
    public void admit(boolean cancels) {
        if (!venue.isSandbox()) {
            rates().admit(principal, address, cancels);
        }
    }

    /** Counts the size of an answer, which delays the next requests. */
    public void answered(int bytes) {
        if (!venue.isSandbox()) {
            rates().answered(principal, address, bytes);
        }
    }

    /** Whether the key works only from certain networks. */
    public boolean isBoundToNetworks() {
        return signatures().isBoundToNetworks(principal);
    }

    /** How a broker routes this request's new order to the exchange. */
    public Transit orderTransit() {
        return Transit.parse(front.transit()).orElse(Transit.IMMEDIATE);
    }

    /** How a broker routes this request's cancel or replace to the exchange. */
    public Transit changeTransit() {
        return Transit.parse(front.transit()).orElseGet(venue.routing()::ofChange);
    }

    /** The caller's account and orders. */
    public AccountTrader trader() {
        return new AccountTrader(this, /* borrows= */ false);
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
