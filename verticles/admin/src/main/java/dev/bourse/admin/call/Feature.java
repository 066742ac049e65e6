package dev.bourse.admin.call;

/** The entry point of one folder of endpoints. {@code AdminServices} and {@code GatewayServer} list all of them. */
public interface Feature {
    /** Registers the handlers of the feature's calls. Only a gateway that serves the API calls it, and only once. */
    void addTo(Calls calls);

    /** Starts the feature's background work, such as sending webhooks. The users are loaded by then. */
    default void start() {}
}
