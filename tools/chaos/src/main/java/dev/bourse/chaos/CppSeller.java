package dev.bourse.chaos;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Program;
import dev.bourse.programs.Installer;
import dev.bourse.programs.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Sells, replaces and cancels over FIX 5.0 SP2 with the C++ engine QuickFIX, in a process of its own. */
final class CppSeller implements FixTrader {
    private final ReceivedReports reports = new ReceivedReports();
    private final Process process;
    private final PrintStream input;
    private int lastId;

    CppSeller(Path program, FixMarket.Login login, List<Integer> ports, Path folder) throws IOException {
        Path settings = Files.writeString(
                folder.resolve("fix-client.cfg"),
                FixTrader.settings(ports, folder)
                        + """
                        BeginString=FIXT.1.1
                        DefaultApplVerID=FIX.5.0SP2
                        SenderCompID=CPP
                        TransportDataDictionary=%s
                        AppDataDictionary=%s
                        Username=%s
                        Password=%s
                        """.formatted(
                                        extract("FIXT11.xml", folder),
                                        extract("FIX50SP2.xml", folder),
                                        login.key(),
                                        login.secret()));
        ProcessBuilder command = new ProcessBuilder(program.toString(), settings.toString());
        process = ChildProcess.start(command, folder.resolve("fix-client.log"), reports::receive)
                .process();
        input = new PrintStream(process.getOutputStream(), true, StandardCharsets.US_ASCII);
    }

    /** The reason why the client cannot be built on this machine. */
    static Optional<String> impossible() {
        return compiler().isPresent()
                ? Optional.empty()
                : Optional.of("the C++ client needs g++ and QuickFIX, on Debian: apt-get install g++ libquickfix-dev");
    }

    private static Optional<Path> compiler() {
        return Installer.ofThisUser(note -> {}).find(Programs.QUICKFIX);
    }

    /** Compiles the client. The headers of QuickFIX 1.15 allow no standard after C++14. */
    static Path build(Path folder) throws IOException {
        Path program = folder.resolve("fix-client");
        Program.runOrThrow(
                compiler().orElseThrow().toString(),
                "-std=c++14",
                "-w",
                extract("fix-client.cpp", folder).toString(),
                "-o",
                program.toString(),
                "-lquickfix",
                "-pthread");
        return program;
    }

    /** Sends each request without waiting for the report of the previous one. */
    @Override
    public void trade() {
        String matching = "|40=2|59=1|44=" + FixMarket.PRICE;
        String resting = "|40=2|59=1|44=" + (FixMarket.PRICE + 1);
        send("35=D" + matching, "0 0", "F 1");
        String toReplace = send("35=D" + resting, "0 0");
        send("35=G|41=" + toReplace + matching, "5 0", "F 1");
        String toCancel = send("35=D" + resting, "0 0");
        send("35=F|41=" + toCancel, "4 0");
    }

    @Override
    public void sendHeartbeat() {
        input.println("35=0");
    }

    @Override
    public ReceivedReports reports() {
        return reports;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    private String send(String fields, String... expected) {
        String id = "S" + ++lastId;
        reports.expect(id, expected);
        input.println(fields + "|11=" + id + "|55=" + FixMarket.SYMBOL + "|54=2|38=1");
        return id;
    }

    private static Path extract(String resource, Path folder) throws IOException {
        try (InputStream in = Objects.requireNonNull(CppSeller.class.getResourceAsStream("/" + resource), resource)) {
            return Files.write(folder.resolve(resource), in.readAllBytes());
        }
    }
}
