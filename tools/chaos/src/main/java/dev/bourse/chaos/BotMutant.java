package dev.bourse.chaos;

import dev.bourse.crashtest.command.CrashTestCommand;
import dev.bourse.platform.launch.Application;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * A correct example bot with one safeguard removed. The share of mutants that the crash test catches with its default
 * options measures what a pass means. Each venue lists its mutants in {@code clients/VENUE/bots/mutants.json}.
 *
 * @param file the bot or a module that it imports, in which {@code code} occurs exactly once
 */
record BotMutant(String venue, String bot, String safeguard, String file, String code, String replacement) {
    static final String SCENARIO = "mutants";

    private static final int TARGET_PERCENT = 90;
    private static final int FAILED = 1;

    static List<BotMutant> all() throws IOException {
        List<BotMutant> all = new ArrayList<>();
        for (String venue : BotPair.VENUES) {
            for (Object entry : new JsonArray(Files.readString(bots(venue).resolve("mutants.json")))) {
                JsonObject fields = (JsonObject) entry;
                all.add(new BotMutant(
                        venue,
                        fields.getString("bot"),
                        fields.getString("safeguard"),
                        fields.getString("file"),
                        fields.getString("code"),
                        fields.getString("replacement")));
            }
        }
        return all;
    }

    /** Tests each mutant and each original. A short run tests only the first mutant. */
    static List<String> runAll(RunContext context) throws IOException {
        BotPair.installClients();
        List<BotMutant> mutants = context.size().isShort() ? all().subList(0, 1) : all();
        int caught = 0;
        for (BotMutant mutant : mutants) {
            caught += mutant.isCaught(context, "mutant-" + (mutants.indexOf(mutant) + 1)) ? 1 : 0;
        }
        String score = "caught " + caught + " of " + mutants.size() + " mutants";
        context.report(score);
        List<String> faults = new ArrayList<>(context.size().isShort() ? List.of() : accused(mutants, context));
        if (100 * caught < TARGET_PERCENT * mutants.size()) {
            faults.add(score + ", which is below " + TARGET_PERCENT + " %");
        }
        return faults;
    }

    private static List<String> accused(List<BotMutant> mutants, RunContext context) throws IOException {
        List<String> faults = new ArrayList<>();
        for (Path original : mutants.stream()
                .map(each -> bots(each.venue).resolve(each.bot))
                .distinct()
                .toList()) {
            int exitCode = crashTest(original, context.folder().resolve(original.getFileName()), context);
            context.report(original.getFileName() + ": exit code " + exitCode);
            if (exitCode != 0) {
                faults.add(original + " is correct, but did not pass");
            }
        }
        return faults;
    }

    boolean isCaught(RunContext context, String name) throws IOException {
        Path copy = Files.createDirectories(context.folder().resolve(name));
        try (Stream<Path> sources = Files.list(bots(venue))) {
            for (Path source : sources.toList()) {
                Files.copy(source, copy.resolve(source.getFileName()));
            }
        }
        for (String shared : List.of("package.json", "node_modules")) {
            Files.createSymbolicLink(copy.resolve(shared), bots(venue).resolveSibling(shared));
        }
        Files.writeString(copy.resolve(file), source().replace(code, replacement));
        boolean caught = crashTest(copy.resolve(bot), copy.resolve("report"), context) == FAILED;
        context.report(name + (caught ? " caught: " : " SURVIVED: ") + bot + " no longer " + safeguard);
        return caught;
    }

    String source() throws IOException {
        return Files.readString(bots(venue).resolve(file));
    }

    private static int crashTest(Path script, Path report, RunContext context) throws IOException {
        try (PrintWriter log = new PrintWriter(
                Files.newBufferedWriter(Files.createDirectories(report).resolve("output.txt")))) {
            return new CommandLine(new CrashTestCommand())
                    .setOut(log)
                    .setErr(log)
                    .execute("--seed=" + context.seed(), "--report=" + report, "--", "node", script.toString());
        }
    }

    private static Path bots(String venue) {
        return Application.root().toAbsolutePath().resolve("clients/" + venue + "/bots");
    }
}
