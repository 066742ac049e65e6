package dev.bourse.dialect;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Collectors;

/** The dialects on the class path. */
public final class Dialects {
    /** Sorted by name. */
    public static final List<Dialect> ALL = ServiceLoader.load(Dialect.class, Dialect.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .sorted(Comparator.comparing(Dialect::name))
            .toList();

    private Dialects() {}

    /** The {@linkplain Dialect#brokerage brokerage} of the dialect with a name, if there is one. */
    public static Optional<Dialect.Brokerage> brokerage(String name) {
        return ALL.stream()
                .filter(dialect -> dialect.name().equals(name))
                .findFirst()
                .flatMap(Dialect::brokerage);
    }

    /** The ids of an order of the core, by the name of the dialect. */
    public static Map<String, String> orderIds(long coreId) {
        return ALL.stream().collect(Collectors.toUnmodifiableMap(Dialect::name, dialect -> dialect.orderId(coreId)));
    }
}
