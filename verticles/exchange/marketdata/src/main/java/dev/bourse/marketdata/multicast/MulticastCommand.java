package dev.bourse.marketdata.multicast;

import dev.bourse.marketdata.feed.FeedSectors;
import dev.bourse.marketdata.feed.MulticastReport;
import dev.bourse.platform.time.Clock;
import io.aeron.Aeron;
import java.io.File;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code bourse multicast}: follows the feed and prints its gaps. */
@Command(
        name = "multicast",
        description = "Subscribe to both lines of the multicast market data feed and report gaps.",
        footer = "The exit code is 1 if events were lost or a sector had no heartbeat.")
public final class MulticastCommand implements Callable<Integer> {

    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(2);

    @Option(names = "--sectors", split = ",", paramLabel = "N", description = "Sector numbers. Default: all.")
    private List<Integer> chosen = new ArrayList<>();

    @Option(
            names = "--line",
            paramLabel = "GROUP,REQUESTS,INTERFACE",
            converter = Line.class,
            description = "A sender's addresses. Repeat for each sender. Default: lines A and B on this machine.")
    private List<MulticastChannels> lines = new ArrayList<>(
            List.of(MulticastChannels.DefaultLine.A.channels(), MulticastChannels.DefaultLine.B.channels()));

    @Option(names = "--seconds", paramLabel = "N", description = "Exit after this time. Default: never.")
    private long seconds = Long.MAX_VALUE;

    private final List<FollowedSector> sectors = new ArrayList<>();

    private record FollowedSector(MulticastReceiver receiver, MulticastReport report) {}

    @Override
    public Integer call() {
        if (chosen.stream().anyMatch(sector -> sector < 0 || sector >= FeedSectors.MAX)) {
            throw new IllegalArgumentException(
                    "--sectors must be from 0 to " + (FeedSectors.MAX - 1) + ", but is " + chosen);
        }
        try (EmbeddedMediaDriver driver = new EmbeddedMediaDriver()) {
            // After Ctrl-C, the files of the driver would stay in shared memory.
            File files = driver.aeron().context().aeronDirectory();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> IoUtil.delete(files, true)));
            chosen.forEach(sector -> join(driver.aeron(), sector));
            follow(driver.aeron());
        }
        return sectors.stream()
                        .map(sector -> sector.receiver().feed())
                        .allMatch(feed -> feed.sector().isPresent() && feed.losses() == 0)
                ? 0
                : 1;
    }

    private void follow(Aeron aeron) {
        IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        long start = System.nanoTime();
        long reported = start;
        long now;
        do {
            now = System.nanoTime();
            if (chosen.isEmpty() && sectors.size() < announcedSectors()) {
                join(aeron, sectors.size());
            }
            int received = 0;
            for (FollowedSector sector : sectors) {
                received += sector.receiver().poll(now);
            }
            if (now - reported >= REPORT_NANOS) {
                reported = now - (now - start) % REPORT_NANOS;
                sectors.forEach(
                        sector -> sector.report().summarise(sector.receiver().feed()));
            }
            idle.idle(received);
        } while (now - start < TimeUnit.SECONDS.toNanos(seconds));
    }

    /** The heartbeat of sector 0 has the number of sectors. */
    private int announcedSectors() {
        return sectors.stream()
                .findFirst()
                .flatMap(first -> first.receiver().feed().sector())
                .map(first -> Math.min(first.sectors(), FeedSectors.MAX))
                .orElse(1);
    }

    private void join(Aeron aeron, int sector) {
        MulticastReport report = new MulticastReport(sector, MulticastCommand::print);
        sectors.add(new FollowedSector(new MulticastReceiver(aeron, lines, sector, report), report));
    }

    private static void print(String text) {
        System.out.printf(
                "%1$tT.%1$tL %2$s%n",
                Instant.ofEpochMilli(Clock.SYSTEM.millis()).atZone(ZoneOffset.UTC), text);
    }

    static final class Line implements ITypeConverter<MulticastChannels> {
        @Override
        public MulticastChannels convert(String text) {
            String[] parts = text.split(",", -1);
            if (parts.length != 3) {
                throw new TypeConversionException(
                        "'" + text + "' must have the form 224.20.30.39:40456,localhost:40457,localhost");
            }
            return new MulticastChannels(parts[0], parts[1], parts[2]);
        }
    }
}
