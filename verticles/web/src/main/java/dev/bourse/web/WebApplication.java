package dev.bourse.web;

import dev.bourse.platform.launch.Application;

/** Runs the web group in its own process. */
public final class WebApplication {
    private WebApplication() {}

    /** Runs until the process is stopped. Arguments are settings, and {@code --help} lists them. */
    public static void main(String[] arguments) {
        Application.main(arguments, new WebGroup());
    }
}
