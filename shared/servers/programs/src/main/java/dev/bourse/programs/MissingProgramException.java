package dev.bourse.programs;

/** A program is not on this machine and cannot be installed from here. The message has the command that installs it. */
public final class MissingProgramException extends RuntimeException {
    MissingProgramException(String message) {
        super(message);
    }
}
