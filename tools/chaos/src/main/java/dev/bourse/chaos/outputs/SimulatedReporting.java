package dev.bourse.chaos.outputs;

import dev.bourse.reporting.ReportingReader;
import dev.bourse.reporting.model.ReportingModel;
import dev.bourse.reporting.model.StoredState;
import dev.bourse.reporting.storage.ReportRetention;
import dev.bourse.reporting.storage.ReportWriter;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A process of reporting, which writes the stored reports or waits to replace the one that does. */
final class SimulatedReporting extends FollowingGroup {
    private final PostgresModel postgres;
    private @Nullable ReportingReader reader;
    private @Nullable ReportWriter writer;

    SimulatedReporting(Site site, String name, PostgresModel postgres) {
        super(site, name);
        this.postgres = postgres;
    }

    @Override
    void launch() {
        NodesAsSource outputs = source();
        writer = new ReportWriter(
                postgres.of(process()),
                ReportRetention.of(Duration.ofDays(1)),
                outputs.runtime()::nanoTime,
                outputs.runtime().random());
        reader = ReportingReader.of(outputs, writer, process().clock());
        writer.start(reader::restart);
        reader.start();
    }

    @Override
    Optional<String> failure() {
        return Objects.requireNonNull(reader).failure();
    }

    @Override
    boolean has(long output) {
        return postgres.tables().output() == output
                && postgres.tables().timelines().equals(raft.log.view().timelines());
    }

    @Override
    String state() {
        return "output " + postgres.tables().output() + ", "
                + Objects.requireNonNull(writer).state() + ", "
                + Objects.requireNonNull(reader).state();
    }

    @Override
    void verify() {
        ReportTables expected = new ReportTables();
        expected.write(raft.log.feed(new ReportingModel(StoredState.EMPTY), 0).takeBatch());
        requireSame("tables", postgres.tables().lines(), expected.lines());
    }
}
