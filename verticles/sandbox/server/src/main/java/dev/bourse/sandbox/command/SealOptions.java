package dev.bourse.sandbox.command;

import dev.bourse.platform.config.HostPort;
import dev.bourse.sandbox.seal.ProgramNetwork;
import dev.bourse.sandbox.seal.SealedNetwork;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The options of a command that say what a program can reach. An invalid one throws an IllegalArgumentException. */
public final class SealOptions {
    @Option(
            names = "--allow",
            paramLabel = "HOST:PORT",
            description = "Let the bot reach an external server, such as its database.")
    private List<String> allowed = List.of();

    @Option(
            names = "--unsealed",
            description = "Run the bot without isolation. It must read the sandbox address from BOURSE_URL.")
    private boolean unsealed;

    /** Whether the program can reach anything outside. */
    public boolean isGiven() {
        return unsealed || !allowed.isEmpty();
    }

    /**
     * Checks the options, and warns of their risks.
     *
     * @param out gets the warnings, and later each notice of the networks once, on any thread
     */
    public ProgramNetwork.Opener read(Consumer<String> out) {
        if (unsealed) {
            if (!allowed.isEmpty()) {
                throw new IllegalArgumentException("--allow is not allowed with --unsealed");
            }
            out.accept("Warning: the bot is not isolated. Unless it uses BOURSE_URL, it trades at the real"
                    + " venue. It can also kill your other processes and change your real files.");
            return ProgramNetwork.UNSEALED;
        }
        List<HostPort> servers = allowed.stream().map(SealOptions::server).toList();
        servers.forEach(server -> out.accept("Warning: the bot can reach " + server
                + ", and will write simulated trades there. Do not use your production database."));
        Set<String> told = ConcurrentHashMap.newKeySet();
        return sandbox -> SealedNetwork.open(sandbox, servers, notice -> {
            if (told.add(notice)) {
                out.accept(notice);
            }
        });
    }

    private static HostPort server(String text) {
        HostPort server;
        try {
            server = HostPort.parse(text);
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(
                    "--allow must be HOST:PORT, such as localhost:5432, but is '" + text + "'", wrong);
        }
        SealedNetwork.requireAllowable(server);
        return server;
    }
}
