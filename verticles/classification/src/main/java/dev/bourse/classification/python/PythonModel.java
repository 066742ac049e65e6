package dev.bourse.classification.python;

import dev.bourse.classification.model.Model;
import dev.bourse.classification.model.ModelRows;
import dev.bourse.market.message.StateField;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.time.Clock;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Python program as a model. If its process ends or hangs, a new one gets the same request. A program keeps nothing
 * between states, so the results are the same. Calls run one after the other.
 */
public final class PythonModel implements Model {
    private static final Logger LOG = LoggerFactory.getLogger(PythonModel.class);
    private static final int PROTOCOL = 1;
    private static final int ROWS_OF_A_REQUEST = 256;
    private static final long MAX_SOURCE_BYTES = 16 << 20;
    /** Large libraries need many seconds for their import. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    private final String engine;
    private final JsonObject load;
    private final PythonOptions options;
    private final Clock clock;
    private final Runnable restarted;
    private final JsonObject description;
    private final List<String> inputs;
    private final List<String> classes;
    private final Backoff pauses = new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(30), new Random());
    private volatile Optional<PythonProcess> process = Optional.empty();
    private volatile boolean closed;
    private long pausedUntilNanos = Long.MIN_VALUE;
    private String failure = "";

    private PythonModel(String engine, JsonObject load, PythonOptions options, Clock clock, Runnable restarted)
            throws IOException {
        this.engine = engine;
        this.load = load;
        this.options = options;
        this.clock = clock;
        this.restarted = restarted;
        this.description = start();
        this.inputs = texts(description.getJsonArray("inputs"));
        this.classes = texts(description.getJsonArray("classes"));
    }

    /**
     * Starts a program. Blocks until it is loaded.
     *
     * @param file a user's file, which can import its neighbours, or a payload from {@link #bundle}
     * @param restarted called each time that its process is replaced
     * @throws IllegalArgumentException if programs are not allowed, or if this one does not load
     */
    public static PythonModel open(String engine, Path file, PythonOptions options, Clock clock, Runnable restarted) {
        if (!options.allowed()) {
            throw new IllegalArgumentException(
                    "it is a program, and this process runs none from Redis, start it with --" + PythonOptions.ALLOWED
                            + "=true if you trust all users of Redis");
        }
        try {
            if (Files.size(file) > MAX_SOURCE_BYTES) {
                throw new IllegalArgumentException(
                        "the program must have at most " + MAX_SOURCE_BYTES + " bytes, but has " + Files.size(file));
            }
            JsonObject load = JsonObject.of("protocol", PROTOCOL, "engine", engine, "source", Files.readString(file));
            if (isSourceFile(file)) {
                Path real = file.toRealPath();
                load.put("folder", String.valueOf(real.getParent())).put("file", String.valueOf(real.getFileName()));
            }
            return new PythonModel(engine, load, options, clock, restarted);
        } catch (IOException failed) {
            String interpreter = " (classification.python is " + options.interpreter() + ")";
            throw new IllegalArgumentException(
                    String.valueOf(failed.getMessage()).replaceFirst("(?m)$", Matcher.quoteReplacement(interpreter)),
                    failed);
        }
    }

    /** Whether the name is that of a program. A user's file with any other name is never run. */
    public static boolean isSourceFile(Path file) {
        return file.toString().endsWith(".py");
    }

    /**
     * The program together with the neighbouring modules that it imports, as one text. Without such modules, it is the
     * text of the program.
     *
     * @throws IllegalArgumentException if a module cannot be read
     */
    public String bundle() {
        JsonObject answer = call("{\"bundle\":true}");
        if (answer.containsKey("error")) {
            throw new IllegalArgumentException(answer.getString("error"));
        }
        return answer.getString("bundle");
    }

    private JsonObject start() throws IOException {
        PythonProcess started = PythonProcess.start(options.interpreter(), START_TIMEOUT);
        process = Optional.of(started);
        JsonObject answer = started.call(load.encode(), START_TIMEOUT);
        if (closed || answer.containsKey("error")) {
            started.close();
            throw new IOException(answer.getString("error", "the engine is closed"));
        }
        return answer;
    }

    private static List<String> texts(JsonArray array) {
        return array.stream().map(String::valueOf).toList();
    }

    @Override
    public List<String> inputs() {
        return inputs;
    }

    @Override
    public boolean readsBars() {
        return true;
    }

    @Override
    public List<String> classes() {
        return classes;
    }

    @Override
    public Map<String, String> properties() {
        Map<String, String> properties = new HashMap<>();
        properties.put("version", description.getString("version"));
        properties.put("resting", description.getString("resting"));
        description
                .getJsonObject("reasons", JsonObject.of())
                .forEach(reason -> properties.put("reason." + reason.getKey(), String.valueOf(reason.getValue())));
        return properties;
    }

    @Override
    public void classify(ModelRows rows, int[] found, long[] strengths) {
        for (int first = 0; first < rows.size(); first += ROWS_OF_A_REQUEST) {
            int end = Math.min(rows.size(), first + ROWS_OF_A_REQUEST);
            JsonObject answer = call(request(rows, first, end));
            if (answer.containsKey("error")) {
                throw new IllegalStateException(answer.getString("error"));
            }
            JsonArray results = answer.getJsonArray("results");
            for (int row = first; row < end; row++) {
                JsonArray result = results.getJsonArray(row - first);
                found[row] = result.getInteger(0);
                strengths[row] = result.getLong(1);
            }
        }
    }

    /** Symbols have no characters that JSON escapes. */
    private String request(ModelRows rows, int first, int end) {
        StringBuilder json = new StringBuilder("{\"states\":[");
        IdentityHashMap<long[], Integer> numbers = new IdentityHashMap<>();
        StringJoiner windows = new StringJoiner("\",\"", ",\"bars\":[\"", "\"]").setEmptyValue("");
        for (int row = first; row < end; row++) {
            json.append(row == first ? "[\"" : ",[\"").append(rows.symbol(row)).append('"');
            for (int input = 0; input < inputs.size(); input++) {
                long value = rows.value(row, input);
                if (value != StateField.ABSENT) {
                    json.append(',').append(value).append('e').append(-rows.decimals(row, input));
                    continue;
                }
                long[] bars = rows.bars(row, input);
                if (bars.length > 0 && numbers.putIfAbsent(bars, numbers.size()) == null) {
                    windows.add(base64(bars));
                }
                json.append(',').append(numbers.get(bars));
            }
            json.append(']');
        }
        return json.append(']').append(windows).append('}').toString();
    }

    private static String base64(long[] numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES).order(ByteOrder.nativeOrder());
        bytes.asLongBuffer().put(numbers);
        return Base64.getEncoder().encodeToString(bytes.array());
    }

    /** After two failures in a row, calls fail at once for some time, which frees the workers for other engines. */
    private synchronized JsonObject call(String request) {
        if (clock.monotonicNanos() < pausedUntilNanos) {
            throw new IllegalStateException(failure);
        }
        return attempt(request).or(() -> attempt(request)).orElseThrow(() -> {
            pausedUntilNanos = clock.monotonicNanos() + pauses.nextNanos();
            return new IllegalStateException(failure);
        });
    }

    private Optional<JsonObject> attempt(String request) {
        try {
            if (process.isEmpty()) {
                LOG.warn("classification: restarting engine {}: {}", engine, failure);
                restarted.run();
                start();
            }
            JsonObject answer = process.orElseThrow().call(request, options.timeout());
            pauses.reset();
            return Optional.of(answer);
        } catch (IOException failed) {
            process = Optional.empty();
            failure = String.valueOf(failed.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        closed = true;
        process.ifPresent(PythonProcess::close);
    }
}
