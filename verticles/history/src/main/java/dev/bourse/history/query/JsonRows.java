package dev.bourse.history.query;

import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes rows as one JSON object with the names and types of the columns and an array for each row. */
public final class JsonRows implements RowWriter {
    private final Appendable out;
    private List<String> types = List.of();
    private String separator = "\n";

    public JsonRows(Appendable out) {
        this.out = out;
    }

    @Override
    public void types(List<String> types) {
        this.types = types;
    }

    @Override
    public void columns(List<String> names) throws IOException {
        out.append("{\"columns\": ")
                .append(new JsonArray(new ArrayList<>(names)).encode())
                .append(", \"types\": ")
                .append(new JsonArray(new ArrayList<>(types)).encode())
                .append(", \"rows\": [");
    }

    @Override
    public void row(List<@Nullable Object> values) throws IOException {
        out.append(separator).append(new JsonArray(new ArrayList<>(values)).encode());
        separator = ",\n";
    }

    @Override
    public void end(boolean complete) throws IOException {
        out.append("\n], \"complete\": ").append(String.valueOf(complete)).append("}\n");
    }
}
