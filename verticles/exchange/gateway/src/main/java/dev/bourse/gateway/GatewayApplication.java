package dev.bourse.gateway;

import dev.bourse.platform.launch.Application;

/** Runs the gateway as a process of its own. */
public final class GatewayApplication {
    private GatewayApplication() {}

    /** Runs until SIGTERM. The arguments are settings, {@code --help} lists them. */
    public static void main(String[] arguments) {
        Application.main(arguments, group());
    }

    /** A gateway that ends its process with exit code 1 if the exchange is of the other kind of market. */
    public static GatewayGroup group() {
        // Exit on another thread, because the shutdown hooks wait for the event loops.
        return GatewayGroup.alone(refused -> Thread.ofPlatform().name("end").start(() -> {
            System.err.println("bourse: " + refused.getMessage());
            System.exit(1);
        }));
    }
}
