package dev.bourse.chaos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import quickfix.MessageUtils;
import quickfix.field.ClOrdID;
import quickfix.field.CumQty;
import quickfix.field.ExecID;
import quickfix.field.ExecType;

/** Checks that each order has exactly the expected execution reports, in order. Thread-safe. */
final class ReceivedReports {
    private static final int FAULTS_SHOWN = 5;

    /** ExecType and CumQty of the reports of each ClOrdID. */
    private final Map<String, List<String>> expected = new LinkedHashMap<>();

    private final Map<String, List<String>> received = new HashMap<>();
    private final List<String> faults = new ArrayList<>();
    private long lastExecId;
    private int count;
    private int expectedCount;

    /** @param reports each as ExecType and CumQty, such as {@code F 2} */
    synchronized void expect(String clientOrderId, String... reports) {
        expected.put(clientOrderId, List.of(reports));
        expectedCount += reports.length;
    }

    synchronized void receive(String message) {
        count++;
        String id = field(message, ClOrdID.FIELD);
        String execId = field(message, ExecID.FIELD);
        if (!expected.containsKey(id) || !execId.matches("\\d+") || Long.parseLong(execId) <= lastExecId) {
            faults.add("unexpected after ExecID " + lastExecId + ": " + message.replace('\u0001', '|'));
            return;
        }
        lastExecId = Long.parseLong(execId);
        received.computeIfAbsent(id, key -> new ArrayList<>())
                .add(field(message, ExecType.FIELD) + " " + field(message, CumQty.FIELD));
    }

    synchronized int count() {
        return count;
    }

    /** Whether waiting can stop, because all reports have arrived or a fault was found. */
    synchronized boolean isSettled() {
        return count >= expectedCount || !faults.isEmpty();
    }

    /** The first faults. */
    synchronized List<String> faults() {
        Stream<String> differences = expected.entrySet().stream()
                .filter(order -> !order.getValue().equals(received.get(order.getKey())))
                .map(order -> "order " + order.getKey() + " has the reports "
                        + received.getOrDefault(order.getKey(), List.of()) + ", expected " + order.getValue());
        return Stream.concat(faults.stream(), differences).limit(FAULTS_SHOWN).toList();
    }

    private static String field(String message, int tag) {
        return Objects.requireNonNullElse(MessageUtils.getStringField(message, tag), "");
    }
}
