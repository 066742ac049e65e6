package dev.bourse.bench;

import dev.bourse.bench.analyse.AnalyseBench;
import dev.bourse.bench.cluster.BrowsersBench;
import dev.bourse.bench.cluster.ClusterBench;
import dev.bourse.bench.cluster.EngineBench;
import dev.bourse.bench.core.CoreBench;
import dev.bourse.bench.gateway.DayBench;
import dev.bourse.bench.gateway.FixBench;
import dev.bourse.bench.gateway.GatewayBench;
import dev.bourse.bench.gateway.ProtocolsBench;
import dev.bourse.bench.history.HistoryBench;
import dev.bourse.bench.matching.MatchingBench;
import dev.bourse.bench.page.PageBench;
import dev.bourse.bench.pipeline.CacheBench;
import dev.bourse.bench.pipeline.PipelineBench;
import dev.bourse.bench.pipeline.ScaleBench;
import dev.bourse.bench.reporting.ReportingBench;
import dev.bourse.bench.sandbox.SandboxBench;
import dev.bourse.bench.sequencer.SequencerBench;
import dev.bourse.bench.simulate.SimulateBench;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.openjdk.jmh.Main;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Unmatched;

/** {@code bourse bench}: runs one benchmark, or the four that cover the main paths. */
@Command(
        name = "bourse bench",
        description = "Runs a benchmark. Without a name, it runs pipeline, match, core and sequencer.",
        showDefaultValues = true,
        scope = ScopeType.INHERIT,
        subcommands = {
            MatchingBench.class,
            CoreBench.class,
            SequencerBench.class,
            GatewayBench.class,
            FixBench.class,
            ProtocolsBench.class,
            DayBench.class,
            ReportingBench.Start.class,
            PipelineBench.class,
            CacheBench.class,
            ClusterBench.class,
            BrowsersBench.class,
            PageBench.class,
            EngineBench.class,
            HistoryBench.Start.class,
            AnalyseBench.class,
            SimulateBench.class,
            SandboxBench.class,
            ScaleBench.class,
            Benchmarks.Jmh.class
        })
public final class Benchmarks implements Callable<Integer> {
    /** Passes all its arguments on to JMH. */
    @Command(
            name = "jmh",
            customSynopsis = "bourse bench jmh NAME [OPTIONS OF JMH]",
            description = "Single operations: OrderBookBenchmark, StateUpdateBenchmark or IndicatorBenchmark.")
    static final class Jmh implements Callable<Integer> {
        @Option(names = "--help", usageHelp = true, description = "Shows this text. -h shows the options of JMH.")
        boolean help;

        @Unmatched
        private List<String> arguments = new ArrayList<>();

        @Override
        public Integer call() throws IOException {
            Main.main(arguments.toArray(String[]::new));
            return 0;
        }
    }

    /** Runs the benchmarks. The exit code is 1 if one fails, and 2 if the command line is wrong. */
    public static void main(String[] arguments) {
        Application.prepareLibraries();
        // Otherwise the threads of Vert.x or Aeron would keep the process of a failed benchmark alive.
        Thread.currentThread().setUncaughtExceptionHandler((main, failure) -> {
            main.getThreadGroup().uncaughtException(main, failure);
            System.exit(1);
        });
        System.exit(CommandLines.of(new Benchmarks()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        new PipelineBench().run();
        new MatchingBench().call();
        new CoreBench().call();
        return new SequencerBench().call();
    }
}
