package dev.bourse.standalone.participants;

import dev.bourse.exchange.ExchangeGroup;
import dev.bourse.files.FileOptions;
import dev.bourse.files.replay.ReplayFiles;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.replay.MarketRecording;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.registry.CompanyDirectory;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.launch.StartStep;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.crowd.CrowdStock;
import dev.bourse.simulator.replay.ReplayFlow;
import dev.bourse.simulator.scenario.ScenarioFile;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the crowd or a recording on a thread of its own. Other groups can start while it lists their instruments. */
public final class ParticipantsGroup implements Group {
    /** The steps of the start that follow the deployment: the listing, the accounts and the first trade. */
    public static final int STEPS = 3;

    /** The prefix of the line that says why the participants do not trade. */
    public static final String TROUBLE = "The simulated traders cannot trade: ";

    private static final Logger LOG = LoggerFactory.getLogger(ParticipantsGroup.class);
    private static final int NAMED_SYMBOLS = 5;

    private final GatewayGroup gateway;
    private final Promise<Void> entered = Promise.promise();
    private final Promise<Void> ended = Promise.promise();
    private volatile @Nullable CrowdScenario scenario;
    private volatile @Nullable MarketRecording recording;
    private volatile @Nullable Thread thread;
    private volatile @Nullable Simulation simulation;
    private volatile @Nullable LiveFlow live;
    private volatile int step = 1;
    private volatile String listing = "Listing the instruments";
    private volatile String announcement = "";
    private volatile String crash = "";

    /** @param gateway the gateway, deployed before this group */
    public ParticipantsGroup(GatewayGroup gateway) {
        this.gateway = gateway;
    }

    @Override
    public String name() {
        return "participants";
    }

    /** Reads the files, so that a damaged one stops the start. A running group keeps what it has read. */
    @Override
    public void check(Settings settings) {
        ParticipantsOptions options = ParticipantsOptions.from(settings);
        if (options.rate() > 0) {
            settings.provide("marketdata.open-depth", "true");
            settings.provide("marketdata.past-levels", "50");
        }
        boolean replays = !options.replay().isEmpty();
        Optional<FileOptions> hints = replays ? Optional.of(FileOptions.from(settings)) : Optional.empty();
        String key = replays
                ? ParticipantsOptions.REPLAY
                : options.scenario().isPresent() ? ParticipantsOptions.SCENARIO : ParticipantsOptions.SYMBOLS;
        try {
            if (hints.isEmpty()) {
                scenario = scenario(options);
            } else if (recording == null) {
                recording = recording(options, hints.get());
            }
        } catch (IOException | IllegalArgumentException | StartFailure refused) {
            String.valueOf(refused.getMessage()).lines().forEach(line -> settings.fault(key, line));
        }
    }

    /** Adds a fault if the folder of the exchange has another simulation. Call it after {@link #check}. */
    public void checkFolder(Settings settings) {
        if (recording != null
                || settings.list(ParticipantsOptions.REPLAY, List.of()).isEmpty()) {
            folder(settings).refusal(title()).ifPresent(why -> settings.fault(ParticipantsOptions.REPLAY, why));
        }
    }

    private CrowdScenario scenario(ParticipantsOptions options) {
        CrowdScenario known = scenario;
        if (known != null && thread != null && options.scenario().isPresent()) {
            return known;
        }
        CrowdScenario all =
                options.scenario().map(ScenarioFile::read).orElseGet(() -> CrowdScenario.standard(options.stocks()));
        CrowdScenario chosen = options.symbols().isEmpty() ? all : all.only(options.symbols());
        if (options.scenario().isPresent()) {
            MarketSetup.definition(
                    chosen.stocks().stream().map(CrowdStock::instrument).toList());
        }
        return chosen;
    }

    private static MarketRecording recording(ParticipantsOptions options, FileOptions hints) throws IOException {
        MarketRecording read = ReplayFiles.open(options.replay(), Set.copyOf(options.symbols()), hints);
        try {
            List<FlowInstrument> instruments = new ReplayFlow(read).instruments();
            if (instruments.size() > ParticipantsOptions.MAX_STOCKS || read.peakOrders() > GatewayMarket.MAX_ORDERS) {
                throw new IllegalArgumentException("has " + instruments.size() + " instruments and up to "
                        + read.peakOrders() + " open orders, but the limits are " + ParticipantsOptions.MAX_STOCKS
                        + " and " + GatewayMarket.MAX_ORDERS + ". Select fewer instruments with --symbols");
            }
            MarketSetup.definition(instruments);
            return read;
        } catch (RuntimeException refused) {
            read.close();
            throw refused;
        }
    }

    private static SimulationFolder folder(Settings settings) {
        return new SimulationFolder(ExchangeGroup.folder(settings));
    }

    /** Identifies a recording, for users and for the folder. */
    private Optional<String> title() {
        return Optional.ofNullable(recording).map(read -> {
            List<FlowInstrument> all = new ReplayFlow(read).instruments();
            return all.stream().limit(NAMED_SYMBOLS).map(FlowInstrument::symbol).collect(Collectors.joining(", "))
                    + (all.size() > NAMED_SYMBOLS ? " and " + (all.size() - NAMED_SYMBOLS) + " more" : "")
                    + " from " + second(read.firstTime()) + " to " + second(read.lastTime());
        });
    }

    private static Instant second(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).truncatedTo(ChronoUnit.SECONDS);
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        ParticipantsOptions options = ParticipantsOptions.from(settings);
        TradingCalendar calendar = CalendarOptions.from(settings).calendar();
        SimulationFolder folder = folder(settings);
        Instant now = Instant.ofEpochMilli(node.clock().millis());
        MarketRecording read = recording;
        if (read != null) {
            RecordedParticipants recorded = new RecordedParticipants(read);
            if (folder.isNew() && new GatewayMarket(node, gateway, recorded, calendar).hasOtherInstruments()) {
                throw new StartFailure(ParticipantsOptions.REPLAY + ": " + folder.taken(Optional.empty()));
            }
            folder.begin(title(), now);
            read.notes().forEach(note -> LOG.info("{}", note));
            return begin(node, settings, recorded, calendar);
        }
        Instant start = folder.begin(Optional.empty(), now);
        CrowdScenario checked = Objects.requireNonNull(scenario, "the settings were not checked");
        return begin(node, settings, new CrowdParticipants(checked, options.seed(), calendar, start), calendar);
    }

    private Future<?> begin(Node node, Settings settings, Participants participants, TradingCalendar calendar) {
        ParticipantsOptions options = ParticipantsOptions.from(settings);
        GatewayMarket market = new GatewayMarket(node, gateway, participants, calendar);
        LiveFlow flow = new LiveFlow(participants, market, node.clock(), node.telemetry());
        flow.speed(speed(options.rate()).doubleValue());
        settings.follow(
                ParticipantsOptions::rate, rate -> flow.speed(speed(rate).doubleValue()));
        boolean lists =
                options.rate() > 0 || recording != null || options.scenario().isPresent();
        // The analysis keeps the invented past while the crowd rests.
        if (folder(settings).hasListed(lists)) {
            simulation = participants.simulation();
        }
        if (lists) {
            int count = participants.instruments().size();
            listing = "Listing " + count + (count == 1 ? " instrument" : " instruments");
            announcement = title().map(title -> "Replaying the recording of " + title)
                            .orElse("Simulated traders are trading " + count + (count == 1 ? " stock" : " stocks"))
                    + " at speed " + speed(options.rate()).toPlainString() + " (--speed)";
        }
        live = flow;
        thread = Thread.ofPlatform().daemon().name(name()).start(() -> {
            try {
                if (lists) {
                    market.list();
                }
                step = 2;
                flow.run(() -> {
                    step = flow.hasEntered() ? 3 : 2;
                    if (flow.hasSettled()) {
                        entered.tryComplete();
                    }
                });
            } catch (RuntimeException | Error failure) {
                crash = failure + ". Restart Bourse";
                if (!entered.tryFail(failure)) {
                    LOG.error("the simulated traders have stopped", failure);
                }
            } finally {
                entered.tryComplete();
                ended.complete();
            }
        });
        return node.instruments()
                .companies()
                .publish(
                        CompanyDirectory.Source.SIMULATION,
                        simulation().map(Simulation::companies).orElse(List.of()));
    }

    /**
     * Completes when the instruments are listed and the participants trade or are not about to, or at once if the group
     * is not deployed. Fails if the exchange refuses the instruments.
     */
    public Future<Void> entered() {
        return thread == null ? Future.succeededFuture() : entered.future();
    }

    /**
     * The step that the participants are at until they have {@link #entered}, numbered after the steps of other groups.
     */
    public StartStep step(int before) {
        int number = step;
        String text = switch (number) {
            case 1 -> listing;
            case 2 -> failureReason().orElse("Opening accounts for the simulated traders");
            default -> "Waiting for the first trade";
        };
        return new StartStep(text, before + number, before + STEPS);
    }

    /** Why the participants do not trade, if something has failed. */
    public Optional<String> failureReason() {
        LiveFlow flow = live;
        String why = crash.isEmpty() && flow != null ? flow.failureReason() : crash;
        return why.isEmpty() ? Optional.empty() : Optional.of(TROUBLE + why);
    }

    private static BigDecimal speed(int rate) {
        return BigDecimal.valueOf(rate, 2).stripTrailingZeros();
    }

    /** Returns the companies and the invented past, unless the group has never listed its instruments. */
    public Optional<Simulation> simulation() {
        return Optional.ofNullable(simulation);
    }

    @Override
    public Optional<String> announcement() {
        LiveFlow flow = live;
        String quiet = flow == null || flow.hasTraded() ? "" : ". No trades yet";
        return failureReason().or(() -> announcement.isEmpty() ? Optional.empty() : Optional.of(announcement + quiet));
    }

    @Override
    public Future<?> stop() {
        Thread running = thread;
        if (running == null) {
            return Future.succeededFuture();
        }
        running.interrupt();
        return ended.future().onComplete(done -> Optional.ofNullable(recording).ifPresent(MarketRecording::close));
    }
}
