package dev.bourse.platform.cluster.registry;

import dev.bourse.market.instrument.ExchangeListing;
import dev.bourse.platform.replica.MapChange;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The name and the types of one of the {@link SharedMaps}. */
public record MapType<K, V>(String name, Codec<K> keys, Codec<V> values) {
    private static final Codec<String> TEXT = new Codec<>(String.class, text -> text, text -> text);
    private static final Codec<Integer> INTEGER = new Codec<>(Integer.class, String::valueOf, Integer::valueOf);
    private static final Codec<Long> LONG = new Codec<>(Long.class, String::valueOf, Long::valueOf);
    private static final Codec<ExchangeListing> LISTING = new Codec<>(
            ExchangeListing.class,
            listing -> Base64.getEncoder().encodeToString(DiskMap.serialize(listing)),
            text -> (ExchangeListing) Objects.requireNonNull(
                    DiskMap.deserialize(Base64.getDecoder().decode(text), 1).getFirst()));

    /** An {@link InstrumentRow} by id. */
    public static final MapType<Integer, String> INSTRUMENTS = new MapType<>("bourse.instruments", INTEGER, TEXT);

    /** The next instrument id, the number of partitions, and the time at which the logs were created. */
    public static final MapType<String, Long> COUNTERS = new MapType<>("bourse.counters", TEXT, LONG);

    public static final MapType<String, String> COMPANIES = new MapType<>("bourse.companies", TEXT, TEXT);
    public static final MapType<String, String> NEWS = new MapType<>("bourse.news", TEXT, TEXT);
    public static final MapType<String, String> CHAT = new MapType<>("bourse.chat", TEXT, TEXT);

    /** Each vendor's last acknowledged sequence number and event time. */
    public static final MapType<String, Long> VENDORS = new MapType<>("bourse.data.vendors", TEXT, LONG);

    /** The feed that owns an instrument, by id. */
    public static final MapType<Integer, String> CLAIMS = new MapType<>("bourse.data.claims", INTEGER, TEXT);

    /** The decimals of the exchange's assets, by id. */
    public static final MapType<Integer, Integer> ASSETS = new MapType<>("bourse.exchange.assets", INTEGER, INTEGER);

    public static final MapType<Integer, ExchangeListing> LISTINGS =
            new MapType<>("bourse.exchange.instruments", INTEGER, LISTING);

    /** The settings that the stored state depends on. */
    public static final MapType<String, String> SETTINGS = new MapType<>("bourse.settings", TEXT, TEXT);

    public static final List<MapType<?, ?>> ALL =
            List.of(COUNTERS, INSTRUMENTS, COMPANIES, NEWS, CHAT, VENDORS, CLAIMS, ASSETS, LISTINGS, SETTINGS);

    /** Converts keys or values to and from non-empty strings. */
    public record Codec<T>(Class<T> type, Function<T, String> format, Function<String, T> parse) {
        String encode(@Nullable Object value) {
            return value == null ? MapChange.ABSENT : format.apply(type.cast(value));
        }

        Optional<T> decode(String text) {
            return text.isEmpty() ? Optional.empty() : Optional.of(parse.apply(text));
        }
    }
}
