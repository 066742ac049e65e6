package dev.bourse.classification.registry;

import dev.bourse.classification.partition.EngineVersion;
import dev.bourse.platform.redis.DurableHash;
import dev.bourse.platform.redis.LocalCopy;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.redis.merge.StampedValues;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One refill of Redis from local copies. It merges, so it never undoes a later change, and can be repeated safely. It
 * needs its own connection as the default Redis user, because no group may store engines.
 */
public final class RedisRefill {
    private final Vertx vertx;
    private final RedisLink redis;
    private final EngineRegistry registry;
    private final Consumer<String> out;
    private final List<StampedValues> configurations = new ArrayList<>();
    private final List<StampedValues> engines = new ArrayList<>();
    private final List<StampedValues> scans = new ArrayList<>();
    private final Map<String, List<EngineRegistry.Source>> payloads = new HashMap<>();
    private final List<String> errors = new ArrayList<>();

    /** @param out receives a line for everything that is written */
    public RedisRefill(Vertx vertx, RedisLink redis, Consumer<String> out) {
        this.vertx = vertx;
        this.redis = redis;
        this.registry = new EngineRegistry(vertx, redis);
        this.out = out;
    }

    /** Adds the copies on this machine. */
    public Future<RedisRefill> addFiles(Optional<Path> configuration, Optional<Path> payloadFolder) {
        return vertx.executeBlocking(
                () -> {
                    configuration
                            .flatMap(file -> LocalCopy.read(DurableHash.CONFIGURATION, file))
                            .ifPresent(configurations::add);
                    payloadFolder.ifPresent(path -> add(new PayloadFolder(vertx, path)));
                    return this;
                },
                false);
    }

    private void add(PayloadFolder folder) {
        LocalCopy.read(DurableHash.SCANS, folder.list(DurableHash.SCANS)).ifPresent(scans::add);
        LocalCopy.read(DurableHash.ENGINES, folder.list(DurableHash.ENGINES)).ifPresent(copy -> {
            engines.add(copy);
            RegistryEntry.versions(copy).stream()
                    .filter(folder::has)
                    .forEach(version ->
                            sources(EngineRegistry.key(version)).add(offset -> folder.chunk(version, offset)));
        });
    }

    /** Adds the copies of all running processes, which send them through Redis. */
    public Future<RedisRefill> addProcesses() {
        return ask(DurableHash.CONFIGURATION, configurations)
                .compose(asked -> ask(DurableHash.SCANS, scans))
                .compose(asked -> ask(DurableHash.ENGINES, engines))
                .map(offers -> {
                    offers.forEach(offer -> offer.getJsonArray("payloads")
                            .forEach(key -> sources(key.toString())
                                    .add(offset -> chunk(offer.getString("holder"), key.toString(), offset))));
                    if (configurations.isEmpty() && engines.isEmpty()) {
                        errors.add("found no copy to refill from. Start the processes, or pass --redis.copy and --"
                                + PayloadFolder.SETTING);
                    }
                    return this;
                });
    }

    private Future<List<JsonObject>> ask(DurableHash hash, List<StampedValues> copies) {
        return hash.copies().ask(vertx, redis, new JsonObject()).map(responses -> {
            responses.all().forEach(copy -> copies.add(hash.decode(copy)));
            out.accept("copies of the " + hash + ": " + copies.size());
            if (responses.missing() > 0) {
                errors.add(responses.missing() + " of the processes did not send their " + hash
                        + ". Check their logs, and run this command again");
            }
            return responses.all();
        });
    }

    private Future<Buffer> chunk(String holder, String key, long offset) {
        return DurableHash.ENGINES
                .copies()
                .askOne(vertx, redis, JsonObject.of("holder", holder, "payload", key, "offset", offset))
                .map(responses -> responses.all().stream()
                        .findFirst()
                        .map(response -> response.getBuffer("chunk"))
                        .orElseThrow(() -> new IllegalStateException("the process with the copy did not send it")));
    }

    private List<EngineRegistry.Source> sources(String key) {
        return payloads.computeIfAbsent(key, first -> new ArrayList<>());
    }

    /** Writes all that it can, payloads before their engines, and returns a sentence for each thing that is left. */
    public Future<List<String>> write() {
        return refill(DurableHash.CONFIGURATION, configurations)
                .compose(done -> configurations.isEmpty()
                        ? Future.succeededFuture()
                        : redis.send(Request.cmd(Command.SET, DurableHash.REFILLED, 1, "NX")))
                .compose(marked -> DurableHash.ENGINES.read(redis::send))
                .compose(stored -> refillPayloads(stored.refilledFrom(engines)))
                .compose(done -> refill(DurableHash.ENGINES, engines))
                .compose(done -> refill(DurableHash.SCANS, scans))
                .map(done -> List.copyOf(errors));
    }

    private Future<?> refill(DurableHash hash, List<StampedValues> copies) {
        return hash.refill(redis, copies).onSuccess(refill -> {
            for (String key : refill.after().differences(refill.before())) {
                String value = refill.after().values().get(key);
                if (value == null) {
                    out.accept("removed " + key + " from the " + hash + " again");
                } else if (hash == DurableHash.ENGINES) {
                    out.accept("refilled engine "
                            + RegistryEntry.of(new JsonObject(value)).current());
                } else if (hash == DurableHash.SCANS) {
                    out.accept("refilled scan " + key);
                } else {
                    out.accept("refilled " + key + " = " + value);
                }
            }
        });
    }

    private Future<Void> refillPayloads(StampedValues merged) {
        return registry.incomplete(RegistryEntry.versions(merged)).compose(lost -> {
            Future<Void> done = Future.succeededFuture();
            for (EngineVersion version : lost) {
                if (RegistryEntry.isCurrent(merged, version) || payloads.containsKey(EngineRegistry.key(version))) {
                    done = done.compose(before -> refillPayload(version));
                }
            }
            return done;
        });
    }

    private Future<Void> refillPayload(EngineVersion version) {
        Future<Void> stored = Future.failedFuture("no process has a copy");
        for (EngineRegistry.Source source : sources(EngineRegistry.key(version))) {
            stored = stored.recover(failure -> registry.repair(version, source).mapEmpty());
        }
        return stored.onSuccess(done -> out.accept("refilled the payload of " + version))
                .recover(failure -> {
                    errors.add("cannot refill the payload of " + version + ": " + failure.getMessage()
                            + ". Deploy the engine again, or remove it");
                    return Future.succeededFuture();
                });
    }
}
