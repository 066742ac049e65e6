package dev.bourse.cli.backtest;

import dev.bourse.platform.launch.CommandLines;
import io.vertx.core.json.JsonArray;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Runs one backtest command after another for the Python client, so that only the first pays for class loading and JIT
 * compilation. Commands share only a {@link BarCache}. Standard input is a socket: a request is a line with a JSON
 * array of arguments, and the response is one byte with the exit code.
 */
final class BacktestWorker {
    static final String OPTION = "--worker";

    /** The same, but the launcher adds JVM flags for small inputs. */
    static final String SMALL_OPTION = "--small-worker";

    private BacktestWorker() {}

    /**
     * Returns when the client has closed the socket or died, even while a command is running.
     *
     * @param ownArguments the arguments of this process, which precede those of each request
     */
    static void serve(List<String> ownArguments) throws IOException {
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        OutputStream responses = new FileOutputStream(FileDescriptor.in);
        BarCache cache = new BarCache();
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            List<String> arguments = new ArrayList<>(ownArguments);
            arguments.removeAll(List.of(OPTION, SMALL_OPTION));
            new JsonArray(line).forEach(argument -> arguments.add(argument.toString()));
            Thread.ofPlatform().daemon().name("backtest").start(() -> execute(arguments, cache, responses));
        }
    }

    private static void execute(List<String> arguments, BarCache cache, OutputStream responses) {
        int code = 1;
        try {
            CommandSpec program = CommandSpec.create()
                    .name("bourse")
                    .addSubcommand("backtest", new CommandLine(new BacktestCommand(cache)));
            code = CommandLines.of(program).execute(arguments.toArray(String[]::new));
        } finally {
            try {
                responses.write(code);
            } catch (IOException _) {
                // The client is gone, so the process is about to exit.
            }
        }
    }
}
