package dev.bourse.sandbox.command;

import dev.bourse.platform.launch.Application;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bourse sandbox}: runs a sandbox until the process is ended. There is nothing to save then. */
@Command(
        name = "sandbox",
        description = {
            "Runs an exchange for tests of trading programs.",
            "It keeps nothing on disk, and prints its address and keys when it is ready."
        })
public final class SandboxCommand implements Callable<Integer> {

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "Port of HTTP. FIX and the binary protocol get the next two, or with 0 free ones (default: 8080).")
    private int port = 8080;

    @Option(names = "--host", paramLabel = "HOST", description = "Address to listen on (default: 127.0.0.1).")
    private @Nullable String host;

    @Option(
            names = "--seed",
            paramLabel = "NUMBER",
            description = "Decides all chance in the market (default: a random one, which is printed).")
    private @Nullable Long seed;

    @Option(names = "--paused", description = "Begins with a clock that stands still, also after a reset.")
    private boolean paused;

    @Option(names = "--json", description = "Prints address and keys as one line of JSON, and nothing else.")
    private boolean json;

    @Option(names = "--until-eof", description = "Ends when standard input closes, so that it ends with its parent.")
    private boolean untilEof;

    @Mixin
    private final SandboxMarketOptions market = new SandboxMarketOptions();

    @Override
    public Integer call() throws IOException {
        SandboxOptions options = market.read().withPort(port).withPaused(paused).withPage(true);
        options = host == null ? options : options.withHost(host);
        options = seed == null ? options : options.withSeed(seed);
        Sandbox sandbox = Sandbox.start(options).await();
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        if (json) {
            out.println(JsonObject.of(
                            "url",
                            sandbox.url(),
                            "token",
                            sandbox.token(),
                            "seed",
                            sandbox.market().seed())
                    .mergeIn(sandbox.access()));
        } else {
            announce(sandbox, out);
        }
        out.flush();
        if (!untilEof) {
            return Application.RUNNING;
        }
        try (market) {
            System.in.transferTo(OutputStream.nullOutputStream());
            sandbox.stop().await();
        }
        return 0;
    }

    private static void announce(Sandbox sandbox, PrintWriter out) {
        for (SandboxTrader trader : sandbox.traders()) {
            out.printf("Trader   %s%n  key    %s%n  secret %s%n", trader.name(), trader.key(), trader.secret());
        }
        out.println("Token    " + sandbox.token());
        out.println("Seed     " + sandbox.market().seed());
        out.println("Ports    " + sandbox.fixPort() + " for FIX, " + sandbox.binaryPort() + " for the binary protocol");
        out.println("Page     " + sandbox.url() + "/#token=" + sandbox.token());
        out.println();
        out.println("The sandbox is ready at " + sandbox.url());
    }
}
