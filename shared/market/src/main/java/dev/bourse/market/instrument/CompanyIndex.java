package dev.bourse.market.instrument;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the company of an instrument, even after a symbol change. Immutable. */
public final class CompanyIndex {

    public static final CompanyIndex EMPTY = new CompanyIndex(List.of());

    private final Map<String, String> currencies = new HashMap<>();
    private final Map<String, String> sectors = new HashMap<>();
    private final List<String> sectorNames;

    public CompanyIndex(List<Company> companies) {
        for (Company company : companies) {
            currencies.put(company.symbol(), company.currency());
            sectors.put(company.symbol(), company.sector());
        }
        currencies.values().removeIf(String::isEmpty);
        sectors.values().removeIf(String::isEmpty);
        sectorNames = sectors.values().stream().distinct().sorted().toList();
    }

    /** The currency for an instrument's {@linkplain Instrument#symbols symbols}, or {@link Company#NO_CURRENCY}. */
    public String currency(List<String> symbols) {
        return latest(currencies, symbols, Company.NO_CURRENCY);
    }

    /** The sector for an instrument's {@linkplain Instrument#symbols symbols}, or an empty string. */
    public String sector(List<String> symbols) {
        return latest(sectors, symbols, "");
    }

    /** All sectors, sorted. */
    public List<String> sectors() {
        return sectorNames;
    }

    private static String latest(Map<String, String> bySymbol, List<String> symbols, String unknown) {
        String value = unknown;
        for (String symbol : symbols) {
            value = bySymbol.getOrDefault(symbol, value);
        }
        return value;
    }
}
