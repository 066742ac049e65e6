package dev.bourse.platform.config.store;

import dev.bourse.platform.config.Setting;
import dev.bourse.platform.config.SettingsReview;
import dev.bourse.platform.config.SharedSettings;
import dev.bourse.platform.config.Spelling;
import dev.bourse.platform.config.store.ChangeResult.Changed;
import dev.bourse.platform.config.store.ChangeResult.Conflict;
import dev.bourse.platform.config.store.ChangeResult.Refused;
import dev.bourse.platform.redis.CommandLog;
import dev.bourse.platform.redis.DurableHash;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads and changes the shared configuration. A change is stored if all running processes accept it. It is atomic: if
 * two users change the configuration together, the second change is checked again with the values of the first.
 */
public final class ConfigurationService {
    private static final int MAX_TRIES = 100;

    private final Vertx vertx;
    private final RedisLink redis;
    private final ConfigurationStore store;
    private final Reviews reviews;
    private final LocalReview local;
    private final Clock clock;

    /** Checks a change in this process, which knows groups that may not be running. */
    public interface LocalReview {
        /** As {@link dev.bourse.platform.config.LiveSettings#review}, with the current values too. */
        SettingsReview of(Map<String, String> before, Map<String, String> after, Set<String> changed);
    }

    /** @param local checks the values that no running process reads. If it is empty, they are refused */
    public ConfigurationService(Vertx vertx, RedisLink redis, Clock clock, Optional<LocalReview> local) {
        this.vertx = vertx;
        this.redis = redis;
        this.store = new ConfigurationStore(redis);
        this.reviews = new Reviews(vertx, redis);
        this.clock = clock;
        this.local =
                local.orElse((before, after, changed) -> new SettingsReview(List.of(), Set.of(), Set.of(), Map.of()));
    }

    /** The user of this process, as the author of a command. */
    public Future<CommandLog.Author> thisUser() {
        return CommandLog.Author.of(redis);
    }

    /** The current configuration. */
    public Future<Configuration> read() {
        return store.read();
    }

    /** The newest changes after a version, oldest first. */
    public Future<List<ConfigurationChange>> history(long after, int max) {
        return store.history(after, max);
    }

    /** The names of the running processes that follow the configuration. */
    public Future<List<String>> processes() {
        return reviews.request(Map.of(), Set.of())
                .map(answers ->
                        answers.stream().map(Reviews.Answer::process).sorted().toList());
    }

    /**
     * Changes several values together, or none of them.
     *
     * @param changes the new values, empty for a key that gets its default again
     * @param expected the version that the user has seen. With another one, nothing changes
     */
    public Future<ChangeResult> change(Map<String, Optional<String>> changes, String author, OptionalLong expected) {
        return change(changes, new Author(author, Optional.empty()), expected);
    }

    /**
     * The same for a change from the command line, which bypasses the gateways and so is recorded in the
     * {@link CommandLog}.
     */
    public Future<ChangeResult> change(
            Map<String, Optional<String>> changes, CommandLog.Author author, OptionalLong expected) {
        return change(changes, new Author(author.user(), Optional.of(author)), expected);
    }

    private record Author(String name, Optional<CommandLog.Author> ofCommand) {
        String entry(Configuration current, Map<String, Optional<String>> changes) {
            JsonObject before = new JsonObject();
            JsonObject after = new JsonObject();
            changes.forEach((key, value) -> {
                Optional.ofNullable(current.values().get(key)).ifPresent(old -> before.put(key, old));
                value.ifPresent(text -> after.put(key, text));
            });
            JsonObject parameters = JsonObject.of("version", String.valueOf(current.version()));
            return ofCommand
                    .map(author -> author.entry(CommandLog.Change.CONFIGURATION, parameters, before, after))
                    .orElse("");
        }
    }

    private Future<ChangeResult> change(Map<String, Optional<String>> changes, Author author, OptionalLong expected) {
        Map<String, Optional<String>> allowed = new TreeMap<>(changes);
        List<String> faults = removeFaulty(allowed);
        return faults.isEmpty()
                ? DurableHash.CONFIGURATION
                        .changeBlocker(vertx, redis)
                        .compose(blocker -> blocker.isPresent()
                                ? Future.succeededFuture(new Refused(List.of(blocker.get())))
                                : change(allowed, author, expected, MAX_TRIES))
                : store.read()
                        .compose(current -> review(current, with(current, allowed)))
                        .map(review -> {
                            faults.addAll(review.faults());
                            return new Refused(faults);
                        });
    }

    private Future<ChangeResult> change(
            Map<String, Optional<String>> changes, Author author, OptionalLong expected, int tries) {
        return store.read().compose(current -> {
            if (expected.isPresent() && expected.getAsLong() != current.version()) {
                return Future.succeededFuture(new Conflict(expected.getAsLong(), current.version()));
            }
            Map<String, String> after = new HashMap<>(current.values());
            changes.forEach(
                    (key, value) -> value.ifPresentOrElse(text -> after.put(key, text), () -> after.remove(key)));
            Set<String> changed = ProcessConfiguration.changed(current.values(), after);
            if (changed.isEmpty()) {
                return Future.succeededFuture(new Changed(current.version(), List.of()));
            }
            Map<String, Optional<String>> real = new TreeMap<>(changes);
            real.keySet().retainAll(changed);
            return review(current, after)
                    .compose(review -> review.faults().isEmpty()
                            ? store.change(
                                            current.version(),
                                            real,
                                            author.name(),
                                            Instant.ofEpochMilli(clock.millis()),
                                            author.entry(current, real))
                                    .compose(version -> version.isPresent()
                                            ? Future.succeededFuture(new Changed(version.get(), review.notes()))
                                            : again(changes, author, expected, tries))
                            : Future.succeededFuture(new Refused(review.faults())));
        });
    }

    /** The combined result of all processes, see {@link Refused} and {@link Changed}. */
    private record Reviewed(List<String> faults, List<String> notes) {}

    private Future<Reviewed> review(Configuration current, Map<String, String> after) {
        Set<String> changed = ProcessConfiguration.changed(current.values(), after);
        return reviews.request(after, changed)
                .map(answers -> new Reviewed(
                        faults(answers, local.of(current.values(), after, changed), changed, after.keySet()),
                        notes(answers, changed)));
    }

    private static Map<String, String> with(Configuration current, Map<String, Optional<String>> changes) {
        Map<String, String> after = new HashMap<>(current.values());
        changes.forEach((key, value) -> value.ifPresentOrElse(text -> after.put(key, text), () -> after.remove(key)));
        return after;
    }

    /** Repeats a change after another user has changed the configuration first. */
    private Future<ChangeResult> again(
            Map<String, Optional<String>> changes, Author author, OptionalLong expected, int tries) {
        return tries > 0
                ? change(changes, author, expected, tries - 1)
                : Future.failedFuture("too many concurrent configuration changes, try again");
    }

    /** Removes the changes that need no review: unknown keys, and those that must be local. Returns their faults. */
    private static List<String> removeFaulty(Map<String, Optional<String>> changes) {
        List<String> faults = new ArrayList<>();
        changes.entrySet().removeIf(change -> {
            Optional<String> fault = fault(change.getKey(), change.getValue());
            fault.ifPresent(faults::add);
            return fault.isPresent();
        });
        return faults;
    }

    private static Optional<String> fault(String key, Optional<String> value) {
        if (!Setting.keys().contains(key)) {
            // An unknown key may be left over from another release, so removing it is allowed.
            return value.map(given -> key + " is not known"
                    + Spelling.nearest(key, Setting.keys())
                            .map(nearest -> ", did you mean " + nearest + "?")
                            .orElse(", see docs/reference/settings.md"));
        }
        return value.flatMap(text -> SharedSettings.refusal(key, text));
    }

    /** The faults that the running processes report. This process's review is added if they do not know all keys. */
    private static List<String> faults(
            List<Reviews.Answer> answers, SettingsReview own, Set<String> changed, Set<String> set) {
        Set<String> faults = new LinkedHashSet<>();
        Set<String> known = new TreeSet<>();
        answers.forEach(answer -> {
            faults.addAll(answer.review().faults());
            known.addAll(answer.review().known());
        });
        if (!known.containsAll(changed)) {
            faults.addAll(own.faults());
            known.addAll(own.known());
        }
        changed.stream()
                .filter(key -> set.contains(key) && !known.contains(key))
                .sorted()
                .forEach(key ->
                        faults.add(key + " cannot be validated, because no running process reads it. Start one, or use"
                                + " './bourse config set'"));
        return List.copyOf(faults);
    }

    private static List<String> notes(List<Reviews.Answer> answers, Set<String> changed) {
        List<String> notes = new ArrayList<>();
        for (String key : new TreeSet<>(changed)) {
            Set<String> later = new TreeSet<>();
            boolean read = false;
            for (Reviews.Answer answer : answers) {
                SettingsReview review = answer.review();
                String own = review.overridden().get(key);
                read |= review.known().contains(key);
                if (own != null) {
                    notes.add(key + " does not change in " + answer.process()
                            + ", which overrides it with a value from " + own);
                } else if (review.known().contains(key) && !review.live().contains(key)) {
                    later.add(answer.process());
                }
            }
            if (!later.isEmpty()) {
                notes.add(key + " takes effect at the next start of " + String.join(", ", later));
            } else if (!read) {
                notes.add(key + " takes effect at the next start, because no running process reads it");
            }
        }
        return notes;
    }
}
