package dev.bourse.history;

import dev.bourse.platform.launch.Application;
import java.util.Arrays;

/** The main class of the history's jar. It runs the history group as a separate process, or a query. */
public final class HistoryApplication {
    private HistoryApplication() {}

    /**
     * Runs a query if the first argument is {@code sql}. Otherwise runs until the process is stopped, with the
     * arguments as settings. {@code --help} lists them.
     */
    public static void main(String[] arguments) {
        if (arguments.length > 0 && arguments[0].equals("sql")) {
            SqlCommand.main(Arrays.copyOfRange(arguments, 1, arguments.length));
        } else {
            Application.main(arguments, new HistoryGroup());
        }
    }
}
