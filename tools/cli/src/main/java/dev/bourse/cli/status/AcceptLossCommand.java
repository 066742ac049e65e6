package dev.bourse.cli.status;

import dev.bourse.platform.config.StartFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bourse accept-loss}: lets a waiting pipeline continue without members that cannot return. */
@Command(
        name = "accept-loss",
        exitCodeOnInvalidInput = 1,
        description = {
            "Resume the signal pipeline without members that cannot return.",
            "Reports what would be lost, and changes nothing without --confirm. Reads the process's management.token"
                    + " from BOURSE_MANAGEMENT_TOKEN."
        })
public final class AcceptLossCommand implements Callable<Integer> {
    private static final Map<String, String> CONSEQUENCES = Map.of(
            "ticks", "the ticks since its last checkpoint",
            "state", "its states, bars and indicators",
            "classification", "its current classes, so engines may repeat a signal",
            "signals", "its retained signals");

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private ManagementPort process = new ManagementPort();

    @Option(
            names = "--confirm",
            paramLabel = "ID",
            description = "Accept the report with this ID, if it is still accurate.")
    private String confirm = "";

    @Override
    public Integer call() throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(process.find().address().resolve("/v1/cluster/acceptLoss"))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(Duration.ofMinutes(3))
                .header("Authorization", "Bearer " + System.getenv().getOrDefault("BOURSE_MANAGEMENT_TOKEN", ""))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        confirm.isEmpty()
                                ? "{}"
                                : JsonObject.of("confirm", confirm).encode()))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            JsonObject body = new JsonObject(response.body());
            if (response.statusCode() != 200) {
                boolean denied = response.statusCode() == 401 || response.statusCode() == 403;
                throw new StartFailure(body.getString("detail")
                        + (denied ? ". Give that process and this command the same BOURSE_MANAGEMENT_TOKEN" : ""));
            }
            describe(body, confirm)
                    .forEach(Objects.requireNonNull(spec).commandLine().getOut()::println);
            return confirm.isEmpty() || confirm.equals(body.getString("id")) ? 0 : 1;
        }
    }

    static List<String> describe(JsonObject report, String confirmed) {
        List<String> lines = new ArrayList<>();
        lines.add("Missing or damaged directories: " + join(report.getJsonArray("missing")));
        for (Object each : report.getJsonArray("lost")) {
            JsonObject lost = (JsonObject) each;
            lines.add("Partition " + lost.getInteger("partition") + " loses " + CONSEQUENCES.get(lost.getString("data"))
                    + ". Symbols: " + join(lost.getJsonArray("symbols")));
        }
        if (report.getBoolean("uncertain")) {
            lines.add("These members were a majority. If they kept running without the others,"
                    + " everything that they acknowledged in that time is lost.");
        }
        lines.add(lines.size() == 1 ? "No data is lost." : "All signal cursors expire.");
        if (report.getBoolean("accepted")) {
            lines.add("Accepted. Move the missing directories aside before their members start again.");
        } else if (confirmed.equals(report.getString("id"))) {
            lines.add("Nothing was changed, because the pipeline is not waiting for a member.");
        } else {
            lines.add("Nothing was changed" + (confirmed.isEmpty() ? "." : ", because this is a different report."));
            lines.add("If the pipeline is waiting and the members cannot return, make sure that they are stopped,"
                    + " and repeat this command with --confirm=" + report.getString("id"));
        }
        return lines;
    }

    private static String join(JsonArray names) {
        return names.isEmpty() ? "none" : names.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
