package dev.bourse.crashtest.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Processes;
import dev.bourse.platform.process.Program;
import dev.bourse.sandbox.command.SandboxCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code bourse sandbox -- PROGRAM} and {@code bourse crashtest -- PROGRAM}, as a user runs them. */
class SealedProgramIT {
    private static final String PROBED = """
                    foreign key: 2
                    own key: 4
                    foreign key at BOURSE_URL: 2
                    allowed: hello
                    loopback: fails
                    machine: fails
                    internet: fails
                    other venue: fails
                    other venue again: fails
                    udp to loopback: fails
                    udp to the internet: fails
                    child: fails
                    child that unmounts: fails
                    child that leaves: fails
                    unix socket: fails
                    own unix socket: true
                    unknown call: 4
                    signal to an outsider: fails
                    outsider in /proc: fails
                    files of PID 1: fails
                    own process: works
                    unmounting an overlay: fails
                    """;

    private static final boolean ROOT = Program.runOrThrow("id", "-u").equals("0");

    @TempDir
    Path folder;

    private Path jar = Path.of("target/bourse-crashtest-program.jar").toAbsolutePath();

    @BeforeEach
    void copyTheProbe() throws IOException {
        String name = SealProbe.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(folder.resolve(name).getParent());
        Files.copy(Path.of("target/test-classes", name), folder.resolve(name));
    }

    @Test
    void aProgramOfRootReachesTheSandboxAndNothingElse() throws Exception {
        probe(ROOT ? List.of() : List.of("unshare", "--user", "--map-root-user"), "0");
    }

    @Test
    void aProgramOfAnotherUserReachesTheSandboxAndNothingElse() throws Exception {
        // The checkout may be in root's home.
        Program.runOrThrow("cp", "-r", jar.toString(), "target/lib", folder.toString());
        jar = folder.resolve(jar.getFileName());

        probe(
                ROOT ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups") : List.of(),
                ROOT ? "65534" : Program.runOrThrow("id", "-u"));
    }

    private void probe(List<String> asUser, String user) throws Exception {
        Path unix = Files.createDirectories(folder.resolve("far/from/the/top")).resolve("docker.sock");
        try (ServerSocketChannel tcp = ServerSocketChannel.open().bind(null);
                DatagramChannel udp = DatagramChannel.open().bind(null);
                ServerSocketChannel docker = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                ServerSocket database = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            docker.bind(UnixDomainSocketAddress.of(unix)).configureBlocking(false);
            Program.runOrThrow("chmod", "-R", "a+rwX", folder.toString());
            Thread.ofVirtual().start(() -> greet(database));
            List<String> command = new ArrayList<>(asUser);
            command.addAll(bourse(
                    "sandbox", "--empty", "--write=result", "--allow=localhost:" + database.getLocalPort(), "--"));
            command.addAll(List.of(JavaCommand.java(), "-XX:TieredStopAtLevel=1", SealProbe.class.getName()));
            command.addAll(List.of(
                    machine(),
                    String.valueOf(((InetSocketAddress) tcp.getLocalAddress()).getPort()),
                    String.valueOf(((InetSocketAddress) udp.getLocalAddress()).getPort()),
                    String.valueOf(database.getLocalPort()),
                    unix.toString(),
                    String.valueOf(ProcessHandle.current().pid())));

            Program.Result result = run(command);

            assertThat(result.code()).as(result.text()).isEqualTo(7);
            assertThat(folder.resolve("result")).hasContent("user " + user + "\n" + PROBED);
            assertThat(result.text())
                    .containsOnlyOnce("api.venue.example")
                    .contains("will write simulated trades", "Not supported: GET /bapi/none")
                    .doesNotContain("the-key-that-it-has");
            tcp.configureBlocking(false);
            udp.configureBlocking(false);
            assertThat(new Object[] {tcp.accept(), udp.receive(ByteBuffer.allocate(1)), docker.accept()})
                    .containsOnlyNulls();
        }
    }

    @Test
    void aProgramThatIsToldToStopCanStillCallTheSandboxAndLeavesNothingBehind() throws Exception {
        String script = """
                import { spawn } from 'node:child_process';
                spawn('unshare', ['-Urn', 'sleep', '600'], { detached: true, stdio: 'ignore' });
                process.on('SIGTERM', async () => {
                  console.log((await fetch('https://api.binance.com/api/v3/ping')).status);
                  process.exit(3);
                });
                console.log(process.env.SSL_CERT_FILE);
                """;
        Process bourse = ChildProcess.withoutLog(
                new ProcessBuilder(bourse("sandbox", "--empty", "--", "node", "--input-type=module", "-e", script))
                        .redirectError(folder.resolve("errors").toFile()));
        try (BufferedReader lines = bourse.inputReader(StandardCharsets.UTF_8)) {
            Path authorities = Path.of(String.valueOf(lines.readLine()));
            assertThat(authorities)
                    .as(Files.readString(folder.resolve("errors")))
                    .exists();
            assertThat(Program.run("grep", "-rl", "PRIVATE", String.valueOf(authorities.getParent()))
                            .text())
                    .isEmpty();

            List<ProcessHandle> descendants = bourse.descendants().toList();
            Processes.signal(bourse.pid(), "TERM");

            assertThat(lines.readLine()).isEqualTo("200");
            assertThat(bourse.waitFor()).isEqualTo(3);
            await().until(() -> descendants.stream().noneMatch(SealedProgramIT::runs));
            assertThat(authorities.getParent()).doesNotExist();
        } finally {
            Processes.killTree(bourse);
        }
    }

    /** A small working folder is copied, and a large one is overlaid. */
    @ParameterizedTest
    @ValueSource(strings = {"0", "1G"})
    void fileChangesAreListedAndDiscardedUnlessTheyAreWritable(String size) {
        String setUp = """
                mkdir out cache; ln -s target link; truncate --size=$0 history
                for file in trades.db gone opened kept cache/old; do echo real >$file; done
                """;
        assertThat(run(List.of("sh", "-ec", setUp, size)).code()).isZero();
        String script = """
                rm -r gone cache; mkdir -p cache new/report; : >>opened; seq -f cache/%g 100 | xargs touch
                for file in trades.db state kept kept-wal out/a new/report/a link; do echo test >$file; done
                """;

        Program.Result result = run(joined(
                bourse("sandbox", "--empty", "--write=kept", "--write=out", "--write=new/report", "--write=link"),
                List.of("--", "sh", "-ec", script)));

        assertThat(result.text().replace(folder + "/", "")).endsWith("""
                use --write PATH.
                bourse:   modified trades.db
                bourse:   deleted  cache/old
                bourse:   deleted  gone
                bourse:   created  state
                bourse:   created  100 files in cache, such as 1""");
        assertThat(List.of("trades.db", "gone", "cache/old"))
                .allSatisfy(name -> assertThat(folder.resolve(name)).hasContent("real"));
        assertThat(List.of("kept", "kept-wal", "out/a", "new/report/a", "target"))
                .allSatisfy(name -> assertThat(folder.resolve(name)).hasContent("test"));
        assertThat(folder.resolve("state")).doesNotExist();
    }

    @Test
    @Tag("long")
    void aProgramThatKillsItsProcessGroupSparesItsCaller() {
        List<String> caller = List.of("setsid", "sh", "-c", "\"$@\"; echo survived $?", "sh");

        Program.Result result = run(joined(caller, bourse("sandbox", "--empty", "--", "sh", "-c", "kill -9 0")));

        assertThat(result.text()).endsWith("survived 137");
    }

    @Test
    @Tag("long")
    void aProgramReadsTheTerminalAndGetsCtrlCButCannotTypeIntoIt() {
        String user = """
                import os, pty, sys
                pid, terminal = pty.fork()
                if pid == 0:
                    os.execvp("env", ["env", "--default-signal=INT", *sys.argv[1:]])
                screen = b""
                for prompt, keys in (b"name?", b"alice\\n"), (b"hello alice", b"\\x03"):
                    while prompt not in screen:
                        screen += os.read(terminal, 1000)
                    os.write(terminal, keys)
                sys.exit(os.waitstatus_to_exitcode(os.wait()[1]))
                """;
        String bot = """
                import fcntl, signal, sys, termios
                signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])
                try:
                    fcntl.ioctl(0, termios.TIOCSTI, b"x")
                except OSError:
                    print("hello", input("name?"), file=open("/dev/tty", "w"))
                    signal.sigwait([signal.SIGINT])
                    sys.exit(5)
                """;

        Program.Result result =
                run(joined(List.of("python3", "-c", user), bourse("sandbox", "--empty", "--", "python3", "-c", bot)));

        assertThat(result.code()).as(result.text()).isEqualTo(5);
    }

    @Test
    @Tag("long")
    void aContainerThatMasksProcGetsAWarningAndKeepsFileIsolation() {
        List<String> container =
                List.of("unshare", "-Urm", "sh", "-c", "mount --bind /dev/null /proc/version && exec \"$@\"", "sh");

        Program.Result result = run(joined(container, bourse("sandbox", "--empty", "--", "touch", "ran")));

        assertThat(result.text()).contains("process isolation is unavailable", "created  " + folder.resolve("ran"));
        assertThat(folder.resolve("ran")).doesNotExist();
    }

    @Test
    @Tag("long")
    void pythonTrustsTheSandboxWhereverCertifiIs() throws IOException {
        Path certifi = Files.createDirectories(folder.resolve("packages/certifi"));
        Files.writeString(certifi.resolve("__init__.py"), "from .core import where\n");
        Files.writeString(certifi.resolve("core.py"), "def where(): return __file__[:-7] + 'cacert.pem'\n");
        Files.writeString(certifi.resolve("cacert.pem"), "the public authorities");
        Files.writeString(folder.resolve("bot.py"), """
                import ssl, sys, urllib.request
                sys.path.insert(0, sys.argv[1])
                import certifi
                context = ssl.create_default_context(cafile=certifi.where())
                context.verify_flags |= ssl.VERIFY_X509_STRICT
                print(urllib.request.urlopen("https://api.binance.com/api/v3/ping", context=context).status)
                """);
        Files.writeString(folder.resolve("start.sh"), "PYTHONPATH=./packages exec python3 -S bot.py none\n");

        // No word of the first command is the folder, and the script of the second one removes the hook.
        assertThat(run(bourse("sandbox", "--empty", "--", "sh", "-c", "python3 bot.py packages"))
                        .text())
                .endsWith("200");
        assertThat(run(bourse("sandbox", "--empty", "--", "sh", "start.sh")).text())
                .endsWith("200");
        assertThat(certifi.resolve("cacert.pem")).hasContent("the public authorities");
    }

    @Test
    @Tag("long")
    void aSocketThatWasBoundByARelativePathIsHidden() throws Exception {
        Path deep = Files.createDirectories(folder.resolve("far/from/the/top"));
        String listen = "net.createServer().listen('relative.sock', () => console.log('listens'))";
        Process server = ChildProcess.withoutLog(new ProcessBuilder("node", "-e", listen).directory(deep.toFile()));
        try (BufferedReader lines = server.inputReader(StandardCharsets.UTF_8)) {
            assertThat(lines.readLine()).isEqualTo("listens");

            Program.Result result = run(bourse("sandbox", "--empty", "--", "test", "-S", deep + "/relative.sock"));

            assertThat(result.code()).isEqualTo(1);
            assertThat(result.text()).contains("The bot trades as");
        } finally {
            Processes.killTree(server);
        }
    }

    @Test
    @Tag("long")
    void aProgramEndsWhenTheSandboxIsKilled() throws Exception {
        Process bourse = ChildProcess.withoutLog(
                new ProcessBuilder(bourse("sandbox", "--empty", "--", "sh", "-c", "echo up; exec sleep 3600")));
        try (BufferedReader lines = bourse.inputReader(StandardCharsets.UTF_8)) {
            assertThat(lines.readLine()).isEqualTo("up");
            List<ProcessHandle> started = bourse.descendants().toList();

            Processes.signal(bourse.pid(), "KILL");

            await().until(() -> started.stream().noneMatch(SealedProgramIT::runs));
        }
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"INT, --empty", "TERM, --empty", "KILL, --empty", "INT, --unsealed", "KILL, --unsealed"})
    void childrenAndFilesAreGoneWhenTheCrashTestIsEnded(String signal, String option) throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("temporary"));
        Path home = Files.createDirectory(folder.resolve("home"));
        String sleep = "sleep 3600." + ProcessHandle.current().pid();
        String daemon = option.equals("--unsealed") ? "" : "setsid ";
        String script = "trap '' INT TERM; echo state >state; " + daemon + "$0 & $0";
        // A shell lets its jobs in the background ignore SIGINT, and this JVM may be one.
        List<String> command = joined(
                List.of("setsid", "env", "--default-signal=INT"),
                JavaCommand.of(jar, JavaCommand.quick("-Djava.io.tmpdir=" + temporary)));
        Process bourse = ChildProcess.withoutLog(
                new ProcessBuilder(joined(command, List.of("crashtest", option, "--", "sh", "-c", script, sleep)))
                        .directory(home.toFile()));
        try {
            await().until(() -> running(sleep) == 2);
            List<ProcessHandle> started = bourse.descendants().toList();

            Program.runOrThrow("sh", "-c", "kill -s $0 -- -$1", signal, String.valueOf(bourse.pid()));

            await().until(() -> started.stream().noneMatch(SealedProgramIT::runs));
            assertThat(running(sleep)).isZero();
            assertThat(home.resolve("state")).doesNotExist();
            if (!signal.equals("KILL")) {
                assertThat(bourse.waitFor()).isEqualTo(3);
                assertThat(home.resolve("crashtest/junit.xml")).content().contains("was interrupted", "failures=\"0\"");
            }
            assertThat(temporary).isDirectoryNotContaining("glob:**/bourse-run-*");
        } finally {
            Processes.killTree(bourse);
        }
    }

    private static long running(String command) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").endsWith("/" + command))
                .count();
    }

    private static boolean runs(ProcessHandle process) {
        return Files.exists(Path.of("/proc/" + process.pid() + "/cwd"));
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"a small, odd: folder\\", "a large, odd: folder\\", "/", "/tmp"})
    void aUserWithoutRootHasPrivateFilesInAnyWorkingFolder(String name) throws IOException {
        Program.runOrThrow("cp", "-r", jar.toString(), "target/lib", folder.toString());
        jar = folder.resolve(jar.getFileName());
        Path home = Files.createDirectories(folder.resolve(name));
        if (name.contains("large")) {
            Program.runOrThrow("truncate", "--size=1G", home.resolve("history").toString());
        }
        Program.runOrThrow("chmod", "-R", "a+rwX", folder.toString());
        String script = """
                for place in . /tmp /var/tmp /dev/shm "$0"; do echo state >"$place/left-by-a-run" || exit; done
                cat left-by-a-run
                """;
        List<String> command = joined(
                ROOT ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups") : List.of(),
                bourse("crashtest", "--empty", "--report=" + folder, "--", "sh", "-c", script, folder.toString()));

        Program.Result result = Program.run(new ProcessBuilder(command).directory(home.toFile()));

        assertThat(result.text()).contains("| state").doesNotContain("Warning");
        assertThat(List.of(home, folder, Path.of("/tmp"), Path.of("/var/tmp"), Path.of("/dev/shm")))
                .noneMatch(place -> Files.exists(place.resolve("left-by-a-run")));
    }

    @Test
    @Tag("long")
    void anUnsealedProgramRunsInACopyOfItsFolderUnlessThatIsTooLarge() throws IOException {
        Files.writeString(folder.resolve("bot.sh"), "echo state >\"$(dirname \"$0\")/state\"; cat state\n");
        List<String> command = bourse("crashtest", "--empty", "--unsealed", "--", "sh", folder + "/bot.sh");

        assertThat(run(command).text()).contains("| state").containsOnlyOnce("only the working directory is copied");
        assertThat(folder.resolve("state")).doesNotExist();

        Program.runOrThrow("truncate", "--size=1G", folder.resolve("history").toString());
        Program.Result refused = run(command);
        assertThat(refused.text()).contains("at most 20000 files and 500 MB");
        assertThat(refused.code()).isEqualTo(2);
    }

    @Test
    @Tag("long")
    void aReportHasNoKeyOfTheProgram() throws IOException {
        String secret = "NhqPtmdSJYdKjVHj".repeat(4);
        String script = """
                console.log('my key is', process.argv[1], 'with', process.argv[2]);
                fetch('https://api.binance.com/api/v3/' + process.argv[1], { headers: { 'X-MBX-APIKEY': process.argv[1] } })
                  .then(() => process.exit(5));
                """;

        Program.Result result = run(bourse("crashtest", "--empty", "--", "node", "-e", script, "my-own-key", secret));

        assertThat(result.text()).contains("| my key is *** with ***");
        assertThat(List.of(
                        result.text(),
                        Files.readString(folder.resolve("crashtest/report.html")),
                        Files.readString(folder.resolve("crashtest/junit.xml"))))
                .allSatisfy(text -> assertThat(text).doesNotContain("my-own-key", secret));
    }

    @Test
    @Tag("long")
    void whereNamespacesAreForbiddenOnlyAnUnsealedProgramRuns() {
        List<String> forbidding = List.of(
                "unshare", "-Ur", "sh", "-c", "echo 0 >/proc/sys/user/max_user_namespaces && exec \"$@\"", "sh");
        assumeTrue(run(joined(forbidding, List.of("true"))).code() == 0, "/proc/sys is read-only");

        Program.Result sealed = run(joined(forbidding, bourse("crashtest", "--empty", "--", "touch", "ran")));
        assertThat(sealed.text()).contains("cannot isolate", "apparmor_restrict_unprivileged_userns=0", "--unsealed");
        assertThat(sealed.code()).isEqualTo(2);
        assertThat(folder.resolve("ran")).doesNotExist();

        Program.Result unsealed =
                run(joined(forbidding, bourse("sandbox", "--empty", "--unsealed", "--", "printenv", "BOURSE_URL")));
        assertThat(unsealed.text()).contains("not isolated").containsPattern("(?m)^http://127.0.0.1:\\d+$");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--allow=api.binance.com:443 -- true | must not point to a real venue",
                "--allow=FIX-OE.binance.com.:9000 -- true | must not point to a real venue",
                "--allow=api.binance.us:443 -- true | must not point to a real venue",
                "--allow=0.0.0.0:80 -- true | a host name or IPv4 address",
                "--allow=999.1.1.1:80 -- true | a host name or IPv4 address",
                "-- no-such-program | must be on the PATH",
                "--allow=localhost -- true | --allow must be HOST:PORT",
                "--allow=db:1 --unsealed -- true | not allowed with --unsealed",
                "--unsealed | require a command",
                "--write=out | require a command",
                "--write=/dev/null -- true | --write must be a file or directory",
                "--write=pom.xml/below -- true | --write must be a file or directory",
                "--json -- true | not allowed with a bot",
                "true | must follow --"
            })
    void aWrongCommandLineIsRefused(String options, String message) {
        StringWriter errors = new StringWriter();

        int code = CommandLines.of(new SandboxCommand())
                .setErr(new PrintWriter(errors))
                .execute(options.split(" ", -1));

        assertThat(errors.toString()).contains(message);
        assertThat(code).isEqualTo(1);
    }

    private static void greet(ServerSocket server) {
        try (Socket client = server.accept()) {
            client.getOutputStream().write("hello".getBytes(StandardCharsets.UTF_8));
        } catch (IOException ignored) {
            // The probe reports what it has got.
        }
    }

    /** An address of this machine other than 127.0.0.1. */
    private static String machine() throws IOException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .map(InetAddress::getHostAddress)
                .findFirst()
                .orElse("127.0.0.2");
    }

    private Program.Result run(List<String> command) {
        return Program.run(new ProcessBuilder(command).directory(folder.toFile()));
    }

    private List<String> bourse(String... arguments) {
        return joined(JavaCommand.of(jar, JavaCommand.quick()), List.of(arguments));
    }

    private static List<String> joined(List<String> first, List<String> second) {
        List<String> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
