package dev.bourse.platform.config;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/**
 * The settings of a running process. If the shared configuration changes, each follower whose settings are affected
 * gets its options again. Safe for all threads.
 */
public final class LiveSettings {

    private final SettingSources atStart;
    private final List<Follower<?>> followers = new ArrayList<>();
    private SettingSources current;

    LiveSettings(SettingSources sources) {
        this.atStart = sources;
        this.current = sources;
    }

    /**
     * Follows the settings that {@code reader} reads. Local settings still override the shared configuration.
     *
     * @param reader reads options, like a group at the start. It has no other effect and can run at any time
     * @param listener gets the options after at least one of these settings has changed, and only valid ones. It must
     *     not block, and is called on any thread, so it has to switch to its own context
     */
    public <T> void follow(Function<Settings, T> reader, Consumer<T> listener) {
        follow("", reader, listener);
    }

    /**
     * As {@link #follow(Function, Consumer)}, but only for keys with a prefix such as {@code data.}. The reader may
     * read other keys, whose changes do not count.
     */
    public synchronized <T> void follow(String prefix, Function<Settings, T> reader, Consumer<T> listener) {
        Follower<T> follower = new Follower<>(prefix, reader, listener, atStart);
        followers.add(follower);
        // The configuration can have changed since the start.
        follower.change(current, new LinkedHashSet<>()).ifPresent(Runnable::run);
    }

    /**
     * Applies a shared configuration.
     *
     * @return the faults. If there is one, nothing changes
     */
    public synchronized List<String> apply(Map<String, String> configuration) {
        SettingSources next = atStart.withShared(configuration);
        Set<String> faults = new LinkedHashSet<>();
        List<Runnable> changes = new ArrayList<>();
        followers.forEach(follower -> follower.change(next, faults).ifPresent(changes::add));
        if (faults.isEmpty()) {
            current = next;
            changes.forEach(Runnable::run);
        }
        return List.copyOf(faults);
    }

    /**
     * The texts of all settings that a part of the process reads, by key. If they are the same before and after a
     * change, the part needs no change.
     */
    public Map<String, String> texts(Consumer<Settings> reader) {
        // A copy, because the reader may provide values.
        Settings part = Settings.of(atStart.copy());
        reader.accept(part);
        return part.texts();
    }

    /** The keys whose changes take effect while the process runs. */
    public synchronized Set<String> keys() {
        Set<String> keys = new TreeSet<>();
        followers.forEach(follower -> keys.addAll(follower.texts.keySet()));
        return keys;
    }

    /**
     * Checks a configuration without applying it.
     *
     * @param configuration all values after the change
     * @param changed the keys to change
     * @param check reads all settings of the process, as at its start
     */
    public SettingsReview review(Map<String, String> configuration, Set<String> changed, Consumer<Settings> check) {
        SettingSources now;
        Set<String> live;
        synchronized (this) {
            now = current;
            live = keys();
        }
        Settings before = Settings.of(now);
        check.accept(before);
        Settings after = Settings.of(atStart.withShared(configuration));
        check.accept(after);
        Set<String> known = new TreeSet<>(after.texts().keySet());
        known.addAll(live);
        known.retainAll(changed);
        live.retainAll(changed);
        List<String> faults = new ArrayList<>(after.invalid());
        faults.removeAll(before.invalid());
        known.stream()
                .filter(configuration::containsKey)
                .forEach(key -> after.refusal(key).ifPresent(faults::add));
        Map<String, String> overridden = new TreeMap<>();
        known.forEach(key -> atStart.localSource(key).ifPresent(source -> overridden.put(key, source)));
        faults.addAll(sharedFaults(configuration, overridden.keySet(), check));
        return new SettingsReview(faults, known, live, overridden);
    }

    /** Checks shared values that this process overrides, because other processes may use them. */
    private List<String> sharedFaults(
            Map<String, String> configuration, Set<String> overridden, Consumer<Settings> check) {
        if (overridden.isEmpty()) {
            return List.of();
        }
        Settings shared = Settings.of(atStart.withShared(configuration).withoutLocal(overridden));
        check.accept(shared);
        return shared.invalid().stream()
                .filter(fault -> overridden.stream().anyMatch(key -> fault.startsWith(key + ":")))
                .toList();
    }

    private static final class Follower<T> {
        private final String prefix;
        private final Function<Settings, T> reader;
        private final Consumer<T> listener;
        private Map<String, String> texts;

        Follower(String prefix, Function<Settings, T> reader, Consumer<T> listener, SettingSources sources) {
            this.prefix = prefix;
            this.reader = reader;
            this.listener = listener;
            Settings settings = Settings.of(sources);
            Objects.requireNonNull(reader.apply(settings));
            this.texts = followed(settings);
        }

        private Map<String, String> followed(Settings settings) {
            Map<String, String> followed = new TreeMap<>(settings.texts());
            followed.keySet().removeIf(key -> !key.startsWith(prefix));
            return followed;
        }

        /** The call of the listener, if its settings have changed and are valid. */
        Optional<Runnable> change(SettingSources sources, Set<String> faults) {
            Settings settings = Settings.of(sources);
            T options = reader.apply(settings);
            Map<String, String> next = followed(settings);
            if (next.equals(texts)) {
                return Optional.empty();
            }
            faults.addAll(settings.invalid());
            return settings.invalid().isEmpty() ? Optional.of(() -> call(options, next)) : Optional.empty();
        }

        private void call(T options, Map<String, String> next) {
            texts = next;
            try {
                listener.accept(options);
            } catch (RuntimeException failure) {
                // No field, so that commands without a log need not start the logging.
                LoggerFactory.getLogger(LiveSettings.class).error("cannot apply a configuration change", failure);
            }
        }
    }
}
