package dev.bourse.sandbox.seal;

import dev.bourse.sandbox.Sandbox;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The network in which programs run against one sandbox, one after another. Its methods block. */
public interface ProgramNetwork extends AutoCloseable {
    /** The machine's own network, in which a program reaches everything. */
    Opener UNSEALED = _ -> ProcessBuilder::new;

    /** How many bytes of new and changed files a program may have in a run. */
    long MAX_BYTES = 500_000_000;

    /** How many such files and folders it may have. */
    int MAX_FILES = 50_000;

    /** What the user must know of a network without private files. */
    String ONLY_A_COPY = "Warning: only the working directory is copied for each run. Files that the bot writes"
            + " elsewhere persist and are visible to other runs.";

    /** Opens the network of a sandbox. */
    interface Opener {
        /** Fails with a {@code StartFailure} that names the cure, if this machine cannot provide the network. */
        ProgramNetwork open(Sandbox sandbox) throws IOException;
    }

    /** Returns what starts a command in this network. The caller can set its folder and add to its environment. */
    ProcessBuilder program(List<String> command) throws IOException;

    /**
     * Gives the next programs a fresh view of the machine's files, whose changes stay in memory. They may miss a file
     * that the machine creates or replaces from now on, but see one that is changed in place.
     *
     * @return the folder with the changes, in layers that have files at their absolute paths. Empty if there can be no
     *     such view
     */
    default Optional<Path> openPrivateFiles(List<String> command) throws IOException {
        return Optional.empty();
    }

    /** Kills the programs, and drops all that they have written. */
    default void closePrivateFiles() throws IOException {}

    /** Kills every process that can be told from the machine's others by its network, daemons included. */
    default void killAll() throws IOException {}

    @Override
    default void close() throws IOException {}
}
