package dev.bourse.sandbox;

import dev.bourse.market.replay.MarketRecording;
import dev.bourse.sandbox.market.MarketBlueprint.Counterparties;
import dev.bourse.sandbox.market.MarketPace;
import dev.bourse.sandbox.scenario.SandboxScenario;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The options of a sandbox.
 *
 * @param port the HTTP port. FIX and the binary protocol use the next two. With 0, all three are any free ports
 * @param seed the seed of all randomness in the market, empty for a random one
 * @param start the market's start time, in place of the scenario's
 * @param pace the pace after the start and after each reset
 * @param page whether it serves the page
 */
public record SandboxOptions(
        String host,
        int port,
        SandboxScenario scenario,
        Counterparties counterparties,
        OptionalLong seed,
        Optional<Instant> start,
        MarketPace pace,
        boolean page) {

    /** The usual scenario with its crowd in real time, on free ports of loopback, without the page. */
    public static final SandboxOptions DEFAULTS = new SandboxOptions(
            "127.0.0.1",
            0,
            SandboxScenario.usual(),
            new Counterparties.OfCrowd(),
            OptionalLong.empty(),
            Optional.empty(),
            new MarketPace(false, BigDecimal.ONE),
            false);

    private static final int MAX_PORT = 65_533;

    /** Refuses a port that is out of range. */
    public SandboxOptions {
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("port must be from 0 to " + MAX_PORT + ", but is " + port);
        }
    }

    /** Listens on another address than loopback. */
    public SandboxOptions withHost(String other) {
        return new SandboxOptions(other, port, scenario, counterparties, seed, start, pace, page);
    }

    /** Listens on fixed ports. */
    public SandboxOptions withPort(int other) {
        return new SandboxOptions(host, other, scenario, counterparties, seed, start, pace, page);
    }

    /** Begins with another scenario. */
    public SandboxOptions withScenario(SandboxScenario other) {
        return new SandboxOptions(host, port, other, counterparties, seed, start, pace, page);
    }

    /** Uses a market whose only orders are those of its clients. */
    public SandboxOptions withEmptyMarket() {
        return new SandboxOptions(host, port, scenario, new Counterparties.Absent(), seed, start, pace, page);
    }

    /** Plays a recording, which the caller closes after the sandbox has stopped. */
    public SandboxOptions withRecording(MarketRecording recording) {
        return new SandboxOptions(
                host, port, scenario, new Counterparties.Recorded(recording), seed, start, pace, page);
    }

    /** Begins with a known seed. */
    public SandboxOptions withSeed(long other) {
        return new SandboxOptions(host, port, scenario, counterparties, OptionalLong.of(other), start, pace, page);
    }

    /** Begins at a fixed time, also after a reset. */
    public SandboxOptions withStart(Instant time) {
        return new SandboxOptions(host, port, scenario, counterparties, seed, Optional.of(time), pace, page);
    }

    /** Sets the market's seconds for each real second. */
    public SandboxOptions withSpeed(BigDecimal speed) {
        return new SandboxOptions(
                host, port, scenario, counterparties, seed, start, new MarketPace(pace.paused(), speed), page);
    }

    /** Starts with the clock paused. */
    public SandboxOptions withPaused(boolean paused) {
        return new SandboxOptions(
                host, port, scenario, counterparties, seed, start, new MarketPace(paused, pace.speed()), page);
    }

    /** Serves the page. */
    public SandboxOptions withPage(boolean served) {
        return new SandboxOptions(host, port, scenario, counterparties, seed, start, pace, served);
    }
}
