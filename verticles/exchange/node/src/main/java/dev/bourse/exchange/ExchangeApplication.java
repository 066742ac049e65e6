package dev.bourse.exchange;

import dev.bourse.platform.launch.Application;

/** The main class of the exchange's jar. It runs a node of the exchange or one of the exchange's tools. */
public final class ExchangeApplication {
    private static final int ENDED = 3;

    private ExchangeApplication() {}

    /**
     * Runs a tool if the first argument is its name. Otherwise runs a node with the arguments as settings. If the node
     * ends by itself, the log has the reason and the exit code is 3.
     */
    public static void main(String[] arguments) {
        if (arguments.length > 0 && !arguments[0].startsWith("-")) {
            ExchangeTool.main(arguments);
        } else {
            Application.main(arguments, new ExchangeGroup(ExchangeApplication::end));
        }
    }

    private static void end(String why) {
        System.err.println("bourse: the exchange ended: " + why);
        System.exit(ENDED);
    }
}
