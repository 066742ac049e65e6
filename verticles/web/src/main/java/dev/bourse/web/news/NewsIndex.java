package dev.bourse.web.news;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * News items by time, instrument and vendor. The order of arrival has no effect, so all processes agree. Used by one
 * thread.
 */
final class NewsIndex {
    private static final Comparator<NewsItem> NEWEST_FIRST = Comparator.comparingLong(NewsItem::time)
            .thenComparing(NewsItem::key)
            .reversed();

    private final Map<String, NewsItem> byKey = new HashMap<>();
    private final NavigableSet<NewsItem> all = new TreeSet<>(NEWEST_FIRST);
    private final Map<String, NavigableSet<NewsItem>> bySymbol = new HashMap<>();
    private final Map<String, NavigableSet<NewsItem>> byVendor = new HashMap<>();

    void add(NewsItem item) {
        remove(item.key());
        byKey.put(item.key(), item);
        all.add(item);
        byVendor.computeIfAbsent(item.vendor(), first -> new TreeSet<>(NEWEST_FIRST))
                .add(item);
        item.symbols()
                .forEach(symbol -> bySymbol.computeIfAbsent(symbol, first -> new TreeSet<>(NEWEST_FIRST))
                        .add(item));
    }

    void remove(String key) {
        NewsItem item = byKey.remove(key);
        if (item != null) {
            all.remove(item);
            remove(byVendor, item.vendor(), item);
            item.symbols().forEach(symbol -> remove(bySymbol, symbol, item));
        }
    }

    /** The newest items before a time, of one instrument or of all. */
    List<NewsItem> newest(Optional<String> symbol, long endTime, int limit) {
        return symbol.map(name -> bySymbol.getOrDefault(name, Collections.emptyNavigableSet())).orElse(all).stream()
                .dropWhile(item -> item.time() >= endTime)
                .limit(limit)
                .toList();
    }

    /** The items beyond the newest {@code kept} of each vendor. */
    List<NewsItem> beyond(int kept) {
        return byVendor.values().stream()
                .flatMap(items -> items.reversed().stream().limit(Math.max(0, items.size() - kept)))
                .toList();
    }

    private static void remove(Map<String, NavigableSet<NewsItem>> groups, String name, NewsItem item) {
        groups.computeIfPresent(name, (same, items) -> items.remove(item) && items.isEmpty() ? null : items);
    }
}
