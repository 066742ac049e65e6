package dev.bourse.platform.cluster.registry;

import dev.bourse.market.instrument.Instrument;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Converts instruments from and to the text in the cluster's map: the fields of {@link Instrument} with commas between
 * them.
 */
public final class InstrumentRow {
    private InstrumentRow() {}

    public static String of(Instrument instrument) {
        return instrument.id() + "," + instrument.symbol() + "," + instrument.priceDecimals() + ","
                + instrument.sizeDecimals() + "," + instrument.tickSize() + "," + instrument.lotSize() + ","
                + instrument.referencePrice()
                + instrument.formerSymbols().stream()
                        .map(former -> "," + former)
                        .collect(Collectors.joining());
    }

    /** @throws IllegalArgumentException if the text is not an instrument */
    public static Instrument read(String row) {
        String[] fields = row.split(",", -1);
        if (fields.length < 7) {
            throw new IllegalArgumentException("'" + row + "' has " + fields.length + " fields, expected 7");
        }
        return new Instrument(
                Integer.parseInt(fields[0]),
                fields[1],
                Integer.parseInt(fields[2]),
                Integer.parseInt(fields[3]),
                Long.parseLong(fields[4]),
                Long.parseLong(fields[5]),
                Long.parseLong(fields[6]),
                List.of(fields).subList(7, fields.length));
    }
}
