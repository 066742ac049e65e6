package dev.bourse.gateway;

import dev.bourse.platform.launch.Application;

/** Runs the gateway as a process of its own. */
public final class GatewayApplication {
    private GatewayApplication() {}

    /** Runs until SIGTERM. The arguments are settings, {@code --help} lists them. */
    public static void main(String[] arguments) {
        Application.main(arguments, new GatewayGroup());
    }
}
