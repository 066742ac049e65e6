package dev.bourse.crashtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.crashtest.report.CrashReport;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.scenario.SandboxScenario;
import dev.bourse.sandbox.seal.SealedNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each program asserts what it sees, and waits for a time by asking until it has come. */
class ProgramClockIT {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final RunRules PATIENT = new RunRules(List.of(), LONG, LONG, LONG);
    private static final Optional<Lifetime> FINITE = Optional.of(Lifetime.FINITE);

    /** Node's module http has no timeouts, which a fast clock would shorten. */
    private static final String CLIENT = """
            import assert from 'node:assert';
            import { execSync } from 'node:child_process';
            import { createHmac } from 'node:crypto';
            import { request } from 'node:http';
            import { json } from 'node:stream/consumers';
            import { setTimeout as sleep } from 'node:timers/promises';
            const { BOURSE_URL, BOURSE_KEY, BOURSE_SECRET } = process.env;
            const call = (method, path, headers) => new Promise((answered) =>
              request(BOURSE_URL + path, { method, headers, agent: false }, answered).end()).then(json);
            const get = (path) => call('GET', '/api/v3/' + path);
            function signed(method, path, fields, timestamp = Date.now()) {
              const query = `${fields}&recvWindow=60000&timestamp=${timestamp}`;
              const signature = createHmac('sha256', BOURSE_SECRET).update(query).digest('hex');
              return call(method, `/api/v3/${path}?${query}&signature=${signature}`, { 'X-MBX-APIKEY': BOURSE_KEY });
            }
            const buy = (symbol, at) => signed('POST', 'order', `symbol=${symbol}&side=BUY&type=MARKET&quantity=1`, at);
            async function until(condition) {
              while (!(await condition())) await sleep(100);
            }
            async function agree() {
              const before = Date.now();
              const { serverTime } = await get('time');
              const ofChild = Number(execSync('date +%s%3N'));
              const times = [before, serverTime + 5, ofChild + 10, Date.now() + 15];
              assert.deepEqual(times, times.toSorted());
            }
            """;

    @BeforeEach
    void needsTheLibrary() {
        assumeTrue(ProgramClock.library().isPresent(), ProgramClock.MISSING);
    }

    @Test
    void aFastProgramAndItsChildrenAgreeWithTheVenueAfterARestartAndAcrossMidnight() throws IOException {
        passes(
                SandboxOptions.DEFAULTS,
                20,
                false,
                """
                await get('depth?symbol=ETHUSDT');
                await agree();
                const midnight = new Date().setUTCHours(24, 0, 0, 0);
                await buy('ETHUSDT');
                await until(() => Date.now() >= midnight);
                await agree();
                assert((await buy('ETHUSDT')).transactTime >= midnight);
                const candles = await get('klines?symbol=ETHUSDT&interval=5m&limit=3');
                assert(candles.slice(0, 2).every((candle) => candle[8] > 0), 'the crowd has traded on the way');
                """,
                Map.of("fault", "kill", "on", "market-query"),
                Map.of("fault", "midnight"));
    }

    @Tag("long")
    @Test
    void anOutageTakesTenMinutesOfAPausedMarketButNoneOfTheProgramsTimers() throws IOException {
        passes(SandboxOptions.DEFAULTS, 1, true, """
                const began = Date.now();
                const price = async () => Number((await get('ticker/price?symbol=ETHUSDT')).price);
                const before = await price();
                await buy('ETHUSDT');
                await until(async () => Date.now() > began + 600_000 && (await price()) < before * 0.95);
                await agree();
                assert(performance.now() < 600_000);
                assert((await buy('ETHUSDT', began)).transactTime > began + 600_000, 'a jump does not age a request');
                """, Map.of("fault", "outage", "percent", -10, "duration", "500ms"));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"close, 1, 2", "weekend, 5, 1"})
    void theMarketClosesAndOpensAgain(String fault, int weekday, int next) throws IOException {
        SandboxScenario stocks =
                SandboxScenario.parse("stocks", "{calendar: us-equities, instruments: [{symbol: ACME, price: 100}]}");
        passes(
                SandboxOptions.DEFAULTS.withScenario(stocks),
                1,
                true,
                """
                const [weekday, next, began] = [%d, %d, Date.now()];
                assert.equal(new Date().getUTCDay(), weekday);
                await buy('ACME');
                await until(() => Date.now() > began + 3_600_000);
                const atNight = await buy('ACME');
                assert(/closed/.test(atNight.msg) || new Date(atNight.transactTime).getUTCDay() === next, atNight.msg);
                await until(async () => (await buy('ACME')).status === 'FILLED');
                assert.equal(new Date().getUTCDay(), next);
                await agree();
                """.formatted(weekday, next),
                Map.of("fault", fault));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"1, true", "60, true", "1, false", "60, false"})
    void theRunWithoutFaultsShowsWhetherAProgramFollows(double speed, boolean follows) throws IOException {
        List<String> command = Stream.concat(
                        follows ? Stream.empty() : Stream.of("env", "-u", "LD_PRELOAD"),
                        node("for (let i = 0; i < 20; i++) await signed('GET', 'openOrders', 'symbol=ETHUSDT');")
                                .stream())
                .toList();
        try (SandboxPool pool = pool(SandboxOptions.DEFAULTS)) {
            ClockCheck check = ClockCheck.run(
                    new CrashTest(pool, command, PATIENT, 1), speed, new Trial(1, List.of(), false), FINITE);

            assertThat(check.rehearsal().findings()).isEmpty();
            assertThat(check.test().rules().clockSpeed())
                    .isEqualTo(follows ? OptionalDouble.of(speed) : OptionalDouble.empty());
            assertThat(check.test().rules().timeObstacles().containsKey(FaultKind.named("midnight")))
                    .isEqualTo(!follows);
            assertThat(check.test().rules().timeObstacles()).containsKey(FaultKind.named("weekend"));
        }
    }

    private static void passes(SandboxOptions options, double speed, boolean paused, String program, Object... script)
            throws IOException {
        Trial trial = new Trial(1, FaultScript.read(List.of(script)).faults(), paused);
        RunRules rules = PATIENT.withClock(OptionalDouble.of(speed), Map.of());
        try (SandboxPool pool = pool(options)) {
            TrialResult run = new CrashTest(pool, node(program), rules, 1).run(trial, Baseline.unknown(FINITE));

            assertThat(run.findings()).as(CrashReport.lastOutput(run)).isEmpty();
            assertThat(run.evidence().faultsMet()).isEqualTo(trial.faults());
        }
    }

    private static SandboxPool pool(SandboxOptions options) {
        return new SandboxPool(options, sandbox -> SealedNetwork.open(sandbox, List.of(), _ -> {}));
    }

    private static List<String> node(String program) {
        return List.of("node", "--input-type=module", "-e", CLIENT + program);
    }
}
