package dev.bourse.data;

import dev.bourse.platform.launch.Application;

/** Runs the data group as its own process. */
public final class DataApplication {
    private DataApplication() {}

    /** Starts the process. Arguments are settings as {@code --name=value}. */
    public static void main(String[] arguments) {
        Application.main(arguments, new DataGroup());
    }
}
