package dev.bourse.checks.violation.wiring;

import java.io.IOException;

class ProcessStarter {
    Process start() throws IOException {
        return new ProcessBuilder("true").start();
    }
}
