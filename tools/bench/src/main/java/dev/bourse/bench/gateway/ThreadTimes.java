package dev.bourse.bench.gateway;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The processor time of another process by thread name, as Linux reports it, and that of the servers it started. */
final class ThreadTimes {
    private final ProcessHandle process;
    private final Map<Task, Long> before;

    private record Task(String id, String name) {}

    /** Begins to measure. */
    ThreadTimes(ProcessHandle process) {
        this.process = process;
        before = read();
    }

    /** Nanoseconds used since measuring began, by thread name without its number. Ended threads are missing. */
    Map<String, Long> used() {
        Map<String, Long> used = new TreeMap<>();
        read().forEach((task, nanos) -> used.merge(task.name(), nanos - before.getOrDefault(task, 0L), Long::sum));
        return used;
    }

    /** Prints the CPU time per message by thread, and the cores that this means at two rates. */
    void print(long accepted, int rate, int openRate) {
        Map<String, Long> used = used();
        long all = used.values().stream().mapToLong(Long::longValue).sum();
        Map<String, Long> rows = new TreeMap<>(Map.of("all", all));
        used.forEach((thread, nanos) -> rows.merge(nanos < all / 100 ? "others" : thread, nanos, Long::sum));
        System.out.printf("%n%-22s %12s %14s %14s%n", "threads", "us/message", "cores, day", "cores, open");
        rows.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .forEach(row -> {
                    double each = row.getValue() / 1e9 / accepted;
                    System.out.printf(
                            "%-22s %12.2f %14.2f %14.2f%n", row.getKey(), each * 1e6, each * rate, each * openRate);
                });
    }

    private Map<Task, Long> read() {
        Map<Task, Long> nanos = new HashMap<>();
        Stream.ofNullable(new File("/proc/" + process.pid() + "/task").listFiles())
                .flatMap(Stream::of)
                .forEach(thread -> nanos.putAll(of(thread)));
        process.descendants()
                .forEach(server -> nanos.put(
                        new Task(String.valueOf(server.pid()), "PostgreSQL and Redis"),
                        server.info().totalCpuDuration().orElse(Duration.ZERO).toNanos()));
        return nanos;
    }

    private static Map<Task, Long> of(File thread) {
        try {
            String name = Files.readString(thread.toPath().resolve("comm")).replaceFirst("[-#\\d\\s]*$", "");
            String running =
                    Files.readString(thread.toPath().resolve("schedstat")).split(" ")[0];
            return Map.of(
                    new Task(thread.getName(), name.startsWith("hz.") ? "Hazelcast" : name), Long.parseLong(running));
        } catch (IOException ended) {
            return Map.of();
        }
    }
}
