package dev.bourse.platform.survey;

import java.util.List;

/**
 * The value of a counter or gauge.
 *
 * @param labels the values of its labels, in the order of their names
 */
public record MeterValue(String name, List<String> labels, String meaning, long value) {
    /** The name and the labels, such as {@code batches.lost states}. */
    public String key() {
        return labels.isEmpty() ? name : name + " " + String.join(" ", labels);
    }
}
