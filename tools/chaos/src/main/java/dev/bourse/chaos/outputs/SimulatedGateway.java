package dev.bourse.chaos.outputs;

import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.session.Messages;
import dev.bourse.fix.store.ExchangeLink;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.link.CommandLatency;
import dev.bourse.gateway.link.SequencerLink;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A gateway without its APIs: the service that all of them call, its read model, and its link to the exchange. It
 * checks what a trader is told against what the exchange has done.
 */
final class SimulatedGateway extends FollowingGroup {
    /** Small, so that the model forgets orders and events. */
    private static final ReadModel.Bounds BOUNDS = new ReadModel.Bounds(40, 100);

    private static final int QUEUE_BYTES = 1 << 16;
    /** A full queue would block the only thread. */
    private static final int MAX_OUTPUTS = 1 << 14;

    private final List<Long> notExecuted = new ArrayList<>();
    private final boolean hasFix;
    private FixConnectionModel.@Nullable Acceptor fixAcceptor;
    private @Nullable Up up;
    private long answeredAt = -1;

    /** @param seen the outputs that the model has applied, by their number */
    private record Up(Context context, ExchangeService service, SequencerLink link, Map<Long, DirectBuffer> seen) {}

    SimulatedGateway(Site site, String name, boolean hasFix) {
        super(site, name);
        this.hasFix = hasFix;
    }

    @Override
    void launch() {
        Vertx vertx = process().vertx();
        Context context = vertx.getOrCreateContext();
        ModelSnapshots snapshots = snapshots("gateway");
        int window = hasFix ? 128 : world.oneOf(List.of(8, 64));
        SequencerLink link = new SequencerLink(
                commands -> new NodesAsSource(
                        world,
                        raft,
                        process(),
                        () -> commands.sendWith(answers -> ExchangeClient.start(
                                new SessionModel(world, raft, process()),
                                SessionModel.options(window),
                                QUEUE_BYTES,
                                answers,
                                new VirtualRuntime(world, process())))),
                snapshots,
                process().clock(),
                new CommandLatency(process().clock(), NoTelemetry.telemetry()));
        ExchangeService service = new ExchangeService(
                context,
                vertx,
                link,
                new ExchangeService.Limits(100, Duration.ofSeconds(12), BOUNDS),
                NoTelemetry.telemetry());
        Map<Long, DirectBuffer> seen = new HashMap<>();
        service.onOutputs(
                (number, buffer, offset, length) -> seen.put(number, ClusterEntry.copy(buffer, offset, length)));
        service.onReplaced(seen::clear);
        OutputQueue queue = new OutputQueue(MAX_OUTPUTS, context, service);
        link.follow(service, queue);
        vertx.setPeriodic(1_000, timer -> service.snapshot(snapshots, queue));
        // Stands in for the production check of the stores, which needs a database.
        service.begin(
                new MarketOptions(true, true, Optional.empty()),
                () -> service.caughtUp()
                        .otherwiseEmpty()
                        .onSuccess(current ->
                                service.requireTimelines(service.model().timelines())));
        up = new Up(context, service, link, seen);
        fixAcceptor = hasFix
                ? FixConnectionModel.Acceptor.open(process(), new ExchangeLink(context, service, link, source()))
                : null;
    }

    /** The FIX acceptor, if the gateway takes calls. */
    Optional<FixConnectionModel.Acceptor> fixAcceptor() {
        return model().map(current -> fixAcceptor);
    }

    /** The read model, if the gateway takes calls. */
    Optional<ReadModel> model() {
        return isUp() && up().service().isCurrent() ? Optional.of(up().service().model()) : Optional.empty();
    }

    /** Whether a command that was sent at this time or later has been answered. */
    boolean hasAnsweredSince(long time) {
        return answeredAt >= time;
    }

    /** Sends commands as an API does, for one entry of the log. */
    void submit(List<byte[]> commands) {
        Up own = up();
        long sentAt = world.now();
        own.context()
                .runOnContext(run -> own.service()
                        .submitTogether(commands)
                        .onSuccess(answers -> {
                            answeredAt = Math.max(answeredAt, sentAt);
                            for (int i = 0; i < commands.size(); i++) {
                                onAnswer(own, correlation(commands.get(i)), answers.get(i));
                            }
                        })
                        .onFailure(failure -> commands.forEach(command -> onFailure(correlation(command), failure))));
    }

    private void onAnswer(Up own, long command, CommittedAnswer answer) {
        world.count("command answered");
        world.check(
                raft.log.hadCommand(command, answer.commandNumber()),
                () -> "command " + command + " is answered as number " + answer.commandNumber()
                        + ", which it never had");
        List<DirectBuffer> outputs =
                CommittedLog.split(new UnsafeBuffer(answer.messages()), 0, answer.messages().length);
        world.check(
                outputs.stream().allMatch(raft.log::hadOutput),
                () -> "the answer to command " + command + " has an output that the exchange never had");
        own.service().reached(answer.lastOutput()).onSuccess(reached -> {
            for (DirectBuffer output : outputs) {
                long number = Messages.numberOfOutput(output, 0);
                world.check(
                        own.seen().getOrDefault(number, output).equals(output) || !raft.log.has(output),
                        () -> name + " answers command " + command + " from a model with another output " + number);
            }
        });
    }

    private void onFailure(long command, Throwable failure) {
        if (!(failure instanceof Problem problem)) {
            world.fail(failure);
        } else if (problem.code() == ErrorCode.UNKNOWN_OUTCOME) {
            world.count("command with an unknown outcome");
        } else {
            world.count("command refused");
            notExecuted.add(command);
        }
    }

    @Override
    Optional<String> failure() {
        return Optional.of(up().service().failure()).filter(why -> !why.isEmpty());
    }

    @Override
    boolean endsAfterRestore() {
        return true;
    }

    @Override
    boolean has(long output) {
        return model().filter(model -> model.applied() == output).isPresent();
    }

    @Override
    String state() {
        return "output " + up().service().model().applied() + ", " + up().link().state();
    }

    @Override
    void verify() {
        for (long command : notExecuted) {
            world.check(
                    !raft.log.hadCommand(command),
                    () -> name + " has said that command " + command + " was not executed, but it was");
        }
        ReadModel model = up().service().model();
        for (int account = 0; account <= Traders.ACCOUNTS; account++) {
            requireBalances(model, account);
        }
        requireSame(model, () -> new ReadModel(BOUNDS, event -> {}), same -> {});
    }

    private void requireBalances(ReadModel model, int id) {
        model.account(id)
                .ifPresent(account -> model.assets()
                        .forEach(asset -> requireSame(
                                "balance of account " + id + " in " + asset.symbol(),
                                List.of(account.balance(asset).available() + " and "
                                        + account.balance(asset).held() + " held"),
                                List.of(raft.log.view().available(id, asset.id()) + " and "
                                        + raft.log.view().held(id, asset.id()) + " held"))));
    }

    private static long correlation(byte[] command) {
        return Messages.correlationOfCommand(new UnsafeBuffer(command), 0, command.length);
    }

    private Up up() {
        return Objects.requireNonNull(up);
    }
}
