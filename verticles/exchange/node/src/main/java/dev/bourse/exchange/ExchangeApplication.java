package dev.bourse.exchange;

import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.Group;

/** The main class of the exchange's jar. It runs a node of the exchange. */
public final class ExchangeApplication {

    private ExchangeApplication() {}

    /** Runs until the process is stopped. The arguments are settings. {@code --help} lists them. */
    public static void main(String[] arguments) {
        Application.main(arguments, group());
    }

    /** A node that ends its process if it cannot continue. */
    public static Group group() {
        return new ExchangeGroup(ExchangeApplication::end);
    }

    /** Prints why the exchange has ended, and ends the process with exit code 3. */
    public static void end(String why) {
        System.err.println("bourse: the exchange stopped: " + why);
        System.exit(Application.CANNOT_GO_ON);
    }
}
