package dev.bourse.files;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.bourse.files.layout.JsonTables;
import dev.bourse.files.layout.Row;
import dev.bourse.platform.file.BoundedInput;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rows of a file with JSON: one value per line, or a document. Jackson parses it, because DuckDB keeps only 17
 * digits of a number. One line, or one element of the outermost array, is in memory at a time.
 */
final class JsonRowSource implements RowSource {
    /** Recorders put the time of arrival before a message. */
    private static final Pattern START = Pattern.compile("\\s*(?:(\\d[-\\d:.TZ]*) )?(?=[{\\[])");

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    private static final int MAX_LINE_BYTES = 32 << 20;

    private final SourceFile file;
    private final boolean lines;
    private long number;
    private boolean wanted;

    JsonRowSource(SourceFile file) {
        this.file = file;
        String head = file.headText().strip();
        String first = head.lines().findFirst().orElse("").strip();
        boolean whole = first.chars()
                        .map(c -> c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0)
                        .sum()
                == 0;
        this.lines = Character.isDigit(first.charAt(0))
                || (whole && (head.length() > first.length() || !first.matches("\\[\\s*[\\[{].*")));
    }

    static boolean isJson(String head) {
        return START.matcher(head).lookingAt();
    }

    @Override
    public void scan(Predicate<Row> rows, Faults faults) throws IOException {
        number = 0;
        wanted = true;
        JsonTables tables = new JsonTables((names, cells) -> wanted =
                wanted && rows.test(new Row(lines ? number : ++number, names, cells.getBytes(StandardCharsets.UTF_8))));
        InputStream content = lines ? BoundedInput.ofLines(file.open(), MAX_LINE_BYTES) : file.open();
        try (BufferedReader text = new BufferedReader(new InputStreamReader(content, file.charset()))) {
            text.mark(1);
            if (text.read() != '\ufeff') {
                text.reset();
            }
            if (lines) {
                for (String line = text.readLine(); line != null && wanted; line = text.readLine()) {
                    number++;
                    readLine(line, tables, faults);
                }
            } else {
                readDocument(text, tables);
            }
        }
    }

    private void readLine(String line, JsonTables tables, Faults faults) throws IOException {
        Matcher start = START.matcher(line);
        String received = start.lookingAt() ? start.group(1) : null;
        try (JsonParser parser = JSON.createParser(received == null ? line : line.substring(start.end()))) {
            while (parser.nextToken() != null) {
                tables.find(value(parser), received == null ? Map.of() : Map.of(Row.RECEIVED, received));
            }
        } catch (JsonProcessingException invalid) {
            faults.malformed(number, line, "the line is not valid JSON");
        }
    }

    private void readDocument(BufferedReader text, JsonTables tables) throws IOException {
        try (JsonParser parser = JSON.createParser(text)) {
            while (wanted && parser.nextToken() != null) {
                if (parser.currentToken() != JsonToken.START_ARRAY) {
                    tables.find(value(parser), Map.of());
                    continue;
                }
                while (wanted && parser.nextToken() != JsonToken.END_ARRAY) {
                    tables.find(value(parser), Map.of());
                }
            }
        }
    }

    /** The value at the current token, as maps, lists and texts. */
    private static Object value(JsonParser parser) throws IOException {
        if (parser.currentToken() == JsonToken.START_OBJECT) {
            Map<String, Object> fields = new LinkedHashMap<>();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                fields.put(name, value(parser));
            }
            return fields;
        }
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            List<Object> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(value(parser));
            }
            return elements;
        }
        return parser.currentToken() == JsonToken.VALUE_NULL ? "" : parser.getText();
    }

    @Override
    public String toString() {
        return "JSON";
    }
}
