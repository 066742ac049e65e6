package dev.bourse.bench;

import dev.bourse.bench.analyse.AnalyseBench;
import dev.bourse.bench.cluster.BrowsersBench;
import dev.bourse.bench.cluster.ClusterBench;
import dev.bourse.bench.cluster.EngineBench;
import dev.bourse.bench.core.CoreBench;
import dev.bourse.bench.gateway.FixBench;
import dev.bourse.bench.gateway.GatewayBench;
import dev.bourse.bench.gateway.ProtocolsBench;
import dev.bourse.bench.history.HistoryBench;
import dev.bourse.bench.matching.MatchingBench;
import dev.bourse.bench.pipeline.CacheBench;
import dev.bourse.bench.pipeline.PipelineBench;
import dev.bourse.bench.pipeline.ScaleBench;
import dev.bourse.bench.reporting.ReportingBench;
import dev.bourse.bench.sequencer.SequencerBench;
import java.util.Arrays;
import org.openjdk.jmh.Main;

/**
 * Runs {@code ./bourse bench [NAME [ARGUMENT ...]]}: one benchmark with its arguments.
 *
 * <p>Without a name, it runs {@code pipeline}, {@code match}, {@code core} and {@code sequencer} with their defaults.
 */
public final class Benchmarks {
    private Benchmarks() {}

    /** Runs the benchmarks. The exit code is 1 if one fails, and 2 if the name is unknown. */
    public static void main(String[] arguments) throws Exception {
        // Otherwise the threads of Vert.x or Aeron would keep the process of a failed benchmark alive.
        Thread.currentThread().setUncaughtExceptionHandler((main, failure) -> {
            main.getThreadGroup().uncaughtException(main, failure);
            System.exit(1);
        });
        if (arguments.length == 0) {
            PipelineBench.main(arguments);
            MatchingBench.main(arguments);
            CoreBench.main(arguments);
            SequencerBench.main(arguments);
            return;
        }
        String[] rest = Arrays.copyOfRange(arguments, 1, arguments.length);
        switch (arguments[0]) {
            case "pipeline" -> PipelineBench.main(rest);
            case "cache" -> CacheBench.main(rest);
            case "cluster" -> ClusterBench.main(rest);
            case "browsers" -> BrowsersBench.main(rest);
            case "engines" -> EngineBench.main(rest);
            case "scale" -> ScaleBench.main(rest);
            case "match" -> MatchingBench.main(rest);
            case "core" -> CoreBench.main(rest);
            case "sequencer" -> SequencerBench.main(rest);
            case "gateway" -> GatewayBench.main(rest);
            case "fix" -> FixBench.main(rest);
            case "protocols" -> ProtocolsBench.main(rest);
            case "reporting" -> ReportingBench.main(rest);
            case "history" -> HistoryBench.main(rest);
            case "analyse" -> AnalyseBench.main(rest);
            case "jmh" -> Main.main(rest);
            default -> {
                System.err.println("bourse: bench: '" + arguments[0]
                        + "' is not a benchmark, allowed are pipeline, cache, cluster, engines, scale, match, core,"
                        + " sequencer, gateway, fix, protocols, browsers, reporting, history, analyse and jmh");
                System.exit(2);
            }
        }
    }
}
