package dev.bourse.sandbox.seal;

import dev.bourse.sandbox.Sandbox;
import java.io.IOException;
import java.util.List;

/** The network in which programs run against one sandbox, one after another. Its methods block. */
public interface ProgramNetwork extends AutoCloseable {
    /** The machine's own network, in which a program reaches everything. */
    Opener UNSEALED = _ -> ProcessBuilder::new;

    /** Opens the network of a sandbox. */
    interface Opener {
        /** Fails with a {@code StartFailure} that names the cure, if this machine cannot provide the network. */
        ProgramNetwork open(Sandbox sandbox) throws IOException;
    }

    /** Returns what starts a command in this network. The caller can set its folder and add to its environment. */
    ProcessBuilder program(List<String> command) throws IOException;

    /** Kills every process that can be told from the machine's others by its network, daemons included. */
    default void killAll() throws IOException {}

    @Override
    default void close() throws IOException {}
}
