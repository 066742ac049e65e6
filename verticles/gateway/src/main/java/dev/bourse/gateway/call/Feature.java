package dev.bourse.gateway.call;

/** The front door of one folder of the gateway. {@code GatewayServer} lists all of them. */
public interface Feature {
    /** Registers the handlers of the feature's calls. Only a gateway that serves the API calls it, and only once. */
    void addTo(Calls calls);

    /** Begins what the feature does by itself, such as sending webhooks. The users are loaded by then. */
    default void start() {}
}
