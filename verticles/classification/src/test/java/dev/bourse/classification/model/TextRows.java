package dev.bourse.classification.model;

import dev.bourse.market.message.StateField;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Rows for tests, such as {@code ACME 10.25 -}. The hyphen is an absent value. */
public record TextRows(List<List<String>> rows, Map<Integer, String> errors) implements ModelRows {
    public static TextRows of(String... rows) {
        return new TextRows(
                Arrays.stream(rows).map(row -> List.of(row.split(" "))).toList(), new HashMap<>());
    }

    /** The class and the strength of each row, such as {@code UP 5000}, its error, or a hyphen. */
    public List<String> classifiedBy(Model model) {
        int[] classes = new int[size()];
        long[] strengths = new long[size()];
        model.classify(this, classes, strengths);
        return IntStream.range(0, size())
                .mapToObj(row -> errors.containsKey(row)
                        ? errors.remove(row)
                        : classes[row] == Model.NO_CLASS
                                ? "-"
                                : model.classes().get(classes[row]) + " " + strengths[row])
                .toList();
    }

    @Override
    public void fail(int row, String error) {
        errors.put(row, error);
    }

    @Override
    public int size() {
        return rows.size();
    }

    @Override
    public String symbol(int row) {
        return rows.get(row).getFirst();
    }

    @Override
    public long value(int row, int input) {
        String text = rows.get(row).get(input + 1);
        return text.equals("-") ? StateField.ABSENT : Long.parseLong(text.replace(".", ""));
    }

    @Override
    public int decimals(int row, int input) {
        return new BigDecimal(rows.get(row).get(input + 1)).scale();
    }
}
