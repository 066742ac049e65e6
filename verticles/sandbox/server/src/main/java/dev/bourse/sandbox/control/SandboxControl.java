package dev.bourse.sandbox.control;

import dev.bourse.platform.http.Reply;
import dev.bourse.sandbox.front.Front;
import dev.bourse.sandbox.market.SandboxMarket;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** The view of a sandbox that the control calls use. Thread-safe. */
public interface SandboxControl {

    /** The user who may use the console. */
    String OPERATOR = "operator";

    /** The traders in the order of the scenario. */
    List<SandboxTrader> traders();

    /** The address at which even requests without a key are attributed to a trader, and so get its faults. */
    String url(SandboxTrader trader);

    /** The port of FIX. */
    int fixPort();

    /** The port of the binary protocol. */
    int binaryPort();

    /** The front that clients connect to. It has their faults and transcripts. */
    Front front();

    /** The market, once the resets and restores so far have ended. */
    Future<SandboxMarket> readyMarket();

    /** The profit of a trader's own trades in the present market, by currency. */
    Future<Map<String, BigDecimal>> profit(String trader);

    /** Answers a request as a login of this user would. */
    Future<Reply> signIn(String user, HttpServerRequest request);

    /** The names of the saves. */
    List<String> saves();

    /** Keeps the market, its pace and its users under a name, until the sandbox stops. */
    Future<Void> save(String name);

    /** Goes back to a save, and closes the clients' streams and FIX sessions. */
    Future<Void> restore(String name);

    /** Goes back to the start, and closes the clients' streams and FIX sessions. Addresses, keys and saves stay. */
    Future<Void> reset();

    /** As {@link #reset()}, with another seed. */
    Future<Void> reset(long seed);

    /** The ports and the traders with their keys, as programs read them. */
    default JsonObject access() {
        JsonArray traders = new JsonArray();
        for (SandboxTrader each : traders()) {
            traders.add(JsonObject.of(
                    "name",
                    each.name(),
                    "account",
                    each.account(),
                    "key",
                    each.key(),
                    "secret",
                    each.secret(),
                    "privateKey",
                    each.privateKey(),
                    "url",
                    url(each)));
        }
        return JsonObject.of("fixPort", fixPort(), "binaryPort", binaryPort(), "traders", traders);
    }
}
