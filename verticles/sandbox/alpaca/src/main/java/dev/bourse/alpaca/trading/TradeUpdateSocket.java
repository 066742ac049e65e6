package dev.bourse.alpaca.trading;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaKey;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.dialect.Caller;
import dev.bourse.dialect.DialectSocket;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.BalanceEvent;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.http.socket.WebSocketConnection;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client of the stream {@code trade_updates}. It authenticates, and then says which streams it listens to. */
final class TradeUpdateSocket extends DialectSocket implements Blotter.Listener, AccountTrader.Listener {
    private static final String UPDATES = "trade_updates";
    private static final int SECONDS_TO_AUTHENTICATE = 30;

    private final Caller anonymous;
    private final Blotters blotters;
    private Caller caller;
    private @Nullable Blotter followed;
    private Runnable unsubscribe = () -> {};
    private int seconds;

    TradeUpdateSocket(WebSocketConnection connection, Caller anonymous, Blotters blotters) {
        super(connection);
        this.anonymous = anonymous;
        this.blotters = blotters;
        caller = anonymous;
    }

    @Override
    protected void receive(String text) {
        try {
            caller.admit(false);
            AlpacaFields message = AlpacaFields.ofBody(Buffer.buffer(text));
            switch (message.choice("action", "auth", "authenticate", "listen")
                    .orElseThrow(() -> message.missing("action"))) {
                case "auth" -> authenticate(message, "key", "secret");
                case "authenticate" -> authenticate(message.object("data"), "key_id", "secret_key");
                default -> listen(message.object("data").list("streams").contains(UPDATES));
            }
        } catch (AlpacaError | Problem refusal) {
            fail(refusal);
        }
    }

    private void authenticate(AlpacaFields fields, String id, String secret) {
        try {
            Caller known = new AlpacaKey(
                            fields.text(id).orElse(""), fields.text(secret).orElse(""))
                    .authenticate(anonymous);
            release();
            caller = known;
            connection.usedBy(caller.party());
            authorization("authenticate", "authorized");
        } catch (AlpacaError | Problem refusal) {
            authorization("authenticate", "unauthorized");
            connection.close(POLICY_VIOLATION, "access key verification failed");
        }
    }

    private void listen(boolean wanted) {
        if (!caller.isAuthenticated()) {
            authorization("listen", "unauthorized");
            return;
        }
        Caller listener = caller;
        listener.trader()
                .read(blotters::of)
                .compose(blotter -> blotter.inTurn(() -> {
                    release();
                    if (wanted && isOpen() && caller.equals(listener)) {
                        unsubscribe = listener.trader().subscribe(this);
                        followed = blotter;
                        blotter.listeners().add(this);
                    }
                    send("listening", JsonObject.of("streams", wanted ? List.of(UPDATES) : List.of()));
                    return Future.succeededFuture();
                }))
                .onFailure(this::fail);
    }

    @Override
    protected void check() {
        super.check();
        if (caller.isAuthenticated() ? !caller.isLive() : ++seconds > SECONDS_TO_AUTHENTICATE) {
            connection.close(POLICY_VIOLATION, "not authorized");
        }
    }

    @Override
    protected void release() {
        unsubscribe.run();
        unsubscribe = () -> {};
        if (followed != null) {
            followed.listeners().remove(this);
            followed = null;
        }
    }

    @Override
    public void send(JsonObject update) {
        if (caller.isLive()) {
            send(UPDATES, update);
        }
    }

    @Override
    public void interrupt() {
        connection.close(WebSocketConnection.TOO_SLOW, "updates were lost, read the orders and positions again");
    }

    @Override
    public boolean isOpen() {
        return !connection.isClosed();
    }

    @Override
    public void onOrder(AccountEvent event) {
        if (followed != null) {
            followed.update();
        }
    }

    @Override
    public void onBalances(BalanceEvent event) {}

    @Override
    public void fellBehind() {
        interrupt();
    }

    private void authorization(String action, String status) {
        send("authorization", JsonObject.of("action", action, "status", status));
    }

    private void send(String stream, JsonObject data) {
        connection.send(JsonObject.of("stream", stream, "data", data));
    }

    private void fail(Throwable failure) {
        String message = String.valueOf(AlpacaError.from(failure).getMessage());
        connection.send(JsonObject.of("action", "error", "data", JsonObject.of("error_message", message)));
        connection.close(POLICY_VIOLATION, "the request was refused");
    }
}
