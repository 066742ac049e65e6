package dev.bourse.fix;

import dev.bourse.platform.launch.Application;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A row of {@code fix-messages.md}.
 *
 * @param type the MsgType, empty for the header and the trailer
 */
record DocumentedField(String type, int tag, String name, boolean always) {
    private static final Pattern ROW = Pattern.compile("\\| (\\d+) \\| (\\**)(\\w+)");

    static List<DocumentedField> readAll() throws IOException {
        List<DocumentedField> fields = new ArrayList<>();
        String type = "";
        for (String line : Files.readAllLines(Application.root().resolve("docs/reference/protocol/fix-messages.md"))) {
            Matcher row = ROW.matcher(line);
            if (line.startsWith("## ") && line.endsWith(")")) {
                type = line.substring(line.indexOf('(') + 1, line.length() - 1);
            } else if (row.lookingAt()) {
                fields.add(new DocumentedField(
                        type,
                        Integer.parseInt(row.group(1)),
                        row.group(3),
                        !row.group(2).isEmpty()));
            }
        }
        return fields;
    }

    boolean belongsTo(String messageType) {
        return type.isEmpty() || type.equals(messageType);
    }
}
