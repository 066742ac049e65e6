package dev.bourse.crashtest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.ProgramOutput.PrintedLine;
import dev.bourse.crashtest.verdict.RecordedCall;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.seal.SealedNetwork;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files, floods and restarts of real programs. */
class ProgramLifeIT {
    private static final SandboxPool SANDBOXES =
            new SandboxPool(SandboxOptions.DEFAULTS, sandbox -> SealedNetwork.open(sandbox, List.of(), _ -> {}));
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final RunRules PATIENT = new RunRules(List.of(), LONG, LONG, LONG);

    /** Gives a script the number of its life, and calls to the venue. */
    private static final String BOT = """
            import fs from 'node:fs';
            fs.appendFileSync('lives', 'x');
            const life = fs.statSync('lives').size;
            const call = (method, path) => fetch(`https://api.binance.com/api/v3/${path}`,
                { method, headers: { 'X-MBX-APIKEY': 'made-up' } }).then(answer => answer.json());
            const signed = (method, path) =>
                call(method, `${path}&timestamp=${Date.now()}&recvWindow=60000&signature=00`);
            const { price } = await call('GET', 'ticker/price?symbol=ETHUSDT');
            const place = (side, share) => signed('POST', `order?symbol=ETHUSDT&type=LIMIT&timeInForce=GTC`
                + `&quantity=0.1&side=${side}&price=${Math.round(price * share)}`);
            const open = () => signed('GET', 'openOrders?symbol=ETHUSDT');
            const forEver = () => new Promise(() => setInterval(() => {}, 1000));
            """;

    @TempDir
    Path folder;

    @AfterAll
    static void stop() throws IOException {
        SANDBOXES.close();
    }

    @Test
    void nothingThatAProgramWritesOutlivesItsRun() throws IOException {
        Files.writeString(folder.resolve("old"), "original\n");
        String script = """
                set -e
                cd "$0"
                for place in . "$OLDPWD" "$HOME" /tmp /var/tmp /dev/shm /; do
                  test ! -e "$place/left-by-a-run"
                  test ! -w "$place" || echo state >"$place/left-by-a-run"
                done
                cat old left-by-a-run; echo changed >old
                mkdir new; cp /bin/true new; mv new renamed; flock lock renamed/true
                grep -q api.binance.com /etc/hosts
                """;

        for (int run = 0; run < 2; run++) {
            TrialResult result = run("", "sh", "-c", script, folder.toString());

            assertThat(lines(result)).containsExactly("original", "state");
            assertThat(result.findings()).isEmpty();
            assertThat(result.evidence().life().keepsFiles()).isTrue();
        }
        assertThat(folder.toFile().list()).containsExactly("old");
        assertThat(folder.resolve("old")).hasContent("original");
        assertThat(Path.of("left-by-a-run")).doesNotExist();
    }

    @Test
    void aRunSeesNeitherOutsideProcessesNorEarlierIpcObjectsAndItsOrphansAreReaped() {
        String script = """
                kill -0 $0 2>/dev/null || echo alone
                ipcmk --queue >/dev/null; ipcs -q | grep -c ^0x
                orphan=$(sleep 600 >/dev/null & echo $!); kill $orphan
                while test -e /proc/$orphan; do :; done; echo reaped
                """;
        String outsider = String.valueOf(ProcessHandle.current().pid());

        for (int run = 0; run < 2; run++) {
            assertThat(lines(run("", "sh", "-c", script, outsider))).containsExactly("alone", "1", "reaped");
        }
    }

    @Test
    void aRestartedProgramFindsItsPidFileStale() {
        TrialResult result = runBot("{'fault':'kill'}", """
                if (life === 1) {
                  fs.writeFileSync('bot.pid', `${process.pid}`);
                  await place('BUY', 0.99);
                }
                console.log(fs.existsSync(`/proc/${fs.readFileSync('bot.pid')}`) ? 'running' : 'stale');
                """);

        assertThat(lines(result)).containsExactly("stale");
    }

    @Test
    void aProgramCanRenameAFolderBesideItsScript() throws IOException {
        Files.createDirectory(folder.resolve("data"));
        Path script = Files.writeString(folder.resolve("bot.cjs"), """
                require('fs').renameSync(`${__dirname}/data`, `${__dirname}/backup`);
                """);

        assertThat(run("", "node", script.toString()).findings()).isEmpty();
        assertThat(folder.resolve("data")).isDirectory();
    }

    @Test
    void aSocketOfTheMachineDoesNotAnswerEvenIfNobodyCanFindIt() throws IOException {
        Path socket = Files.createDirectories(folder.resolve("far/down")).resolve("renamed");
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(folder.resolve("bound")));
            Files.move(folder.resolve("bound"), socket);
            String script = "net.connect(process.argv[1], process.exit).on('error', e => console.log(e.code))";

            assertThat(lines(run("", "node", "-e", script, socket.toString()))).containsExactly("ECONNREFUSED");
        }
    }

    @Test
    void newLinesOfLogsJoinTheOutputAndAreNoState() throws IOException {
        Files.writeString(folder.resolve("bot.log"), "yesterday\n");

        TrialResult result = run("", "sh", "-c", """
                cd "$0"; echo both; echo both >>bot.log; echo "only $BOURSE_SECRET" >>bot.log
                mkdir __pycache__; echo code >__pycache__/bot; touch empty
                """, folder.toString());

        assertThat(lines(result)).contains("both", "only ***").doesNotContain("yesterday");
        assertThat(result.evidence().life().keepsFiles()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "yes; output or its logs with more than 1000000 lines",
                "cat /dev/zero; output or its logs with more than 100 MB",
                "yes | head -n 2000000 >bot.log; output or its logs with more than 1000000 lines",
                "cat /dev/zero >data; more than 500 MB of new and changed files",
                "seq 60000 | xargs touch; disk with more than 50000 files"
            })
    void aFloodEndsTheRun(String flood, String limit) {
        TrialResult result = run("", "sh", "-c", "cd \"$0\"; " + flood + "; sleep 600", folder.toString());

        assertThat(result.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.kind()).isEqualTo(CrashFinding.Kind.FLOOD);
            assertThat(finding.phrase()).endsWith(limit);
        });
    }

    @Test
    void aKilledProgramMissesItsAnswerAndFindsOneSideFilled() {
        TrialResult result = runBot("{'fault':'kill','nth':2,'percent':50}", """
                if (life === 1) {
                  console.log('BELIEF open-orders 7');
                  await place('SELL', 1.01);
                  await place('BUY', 0.99).finally(() => console.log('answered'));
                }
                const orders = (await open()).map(order => `${order.side} ${+order.executedQty}`);
                orders.sort().forEach(line => console.log(line));
                """);

        assertThat(lines(result)).containsExactly("BELIEF open-orders 7", "BUY 0.05", "SELL 0");
        assertThat(RecordedCall.allOf(result.evidence()))
                .filteredOn(call -> call.is(Action.ORDER))
                .extracting(RecordedCall::received)
                .containsExactly(Outcome.ACCEPTED, Outcome.UNKNOWN);
        assertThat(result.evidence().life().restarts()).hasSize(1);
        assertThat(result.findings()).isEmpty();
    }

    @Test
    void aClientWithoutKeepAliveIsRestartedToo() {
        TrialResult result = runBot("{'fault':'restart'}", """
                const { request } = await import('node:https');
                request('https://api.binance.com/api/v3/order?symbol=ETHUSDT&type=MARKET&quantity=0.1&side=BUY'
                    + `&timestamp=${Date.now()}&recvWindow=60000&signature=00`,
                    { method: 'POST', headers: { 'X-MBX-APIKEY': 'made-up', Connection: 'close' } }).end();
                """);

        assertThat(result.evidence().life().restarts()).hasSize(1);
    }

    @Test
    void aProgramIsRestartedAsOftenAsTheScriptSaysAlsoIfItEndsJustThen() {
        String restart = "{'fault':'restart','percent':0}";
        TrialResult result = runBot(restart + "," + restart, """
                process.on('SIGTERM', async () => {
                  if (life === 1) {
                    await place('BUY', 0.98);
                    console.log('the venue still answers');
                    process.exit(9);
                  }
                });
                await place('BUY', 0.99);
                await (life === 1 ? forEver() : life === 3 && open().then(orders => console.log(`${orders.length}`)));
                """);

        assertThat(lines(result)).containsExactly("the venue still answers", "4");
        assertThat(result.evidence().life().restarts()).hasSize(2);
        assertThat(result.evidence().history().orders()).noneMatch(AccountHistory.TrueOrder::traded);
        assertThat(result.findings()).isEmpty();
    }

    @Test
    void noFaultEndsAProgramThatHasBeenToldToStop() {
        RunRules brief = new RunRules(List.of(), LONG, Duration.ofMillis(1), LONG);
        String script = "const stopped = new Promise(stop => process.on('SIGTERM', stop));" + BOT
                + "forEver(); await stopped; await place('BUY', 0.99); process.exit();";

        TrialResult result = new CrashTest(SANDBOXES, List.of("node", "--input-type=module", "-e", script), brief, 1)
                .run(trial("{'fault':'kill'}"), Baseline.unknown(Optional.of(Lifetime.ENDLESS)));

        assertThat(result.evidence().traded()).isTrue();
        assertThat(result.evidence().faultsMet()).isEmpty();
    }

    private static TrialResult runBot(String faults, String script) {
        return run(faults, "node", "--input-type=module", "-e", BOT + script);
    }

    private static TrialResult run(String faults, String... command) {
        return new CrashTest(SANDBOXES, List.of(command), PATIENT, 1)
                .run(trial(faults), Baseline.unknown(Optional.of(Lifetime.FINITE)));
    }

    private static Trial trial(String faults) {
        JsonArray script = new JsonArray("[" + faults.replace('\'', '"') + "]");
        return new Trial(1, FaultScript.read(script.getList()).faults(), true);
    }

    private static List<String> lines(TrialResult result) {
        return result.evidence().output().lines().stream()
                .map(PrintedLine::text)
                .toList();
    }
}
