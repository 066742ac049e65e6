package dev.bourse.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.Message;
import quickfix.MessageUtils;

/** Messages as texts such as {@code 35=D|11=a}. */
public final class FixText {
    private static final Map<String, DataDictionary> DICTIONARIES = new ConcurrentHashMap<>();

    private FixText() {}

    /** The body for fields that begin with MsgType. */
    public static FixBody body(String fields) {
        List<String> all = List.of(fields.split("\\|", -1));
        FixBody body = new FixBody(all.getFirst().substring("35=".length()));
        all.stream()
                .skip(1)
                .map(field -> field.split("=", 2))
                .forEach(field -> body.put(Integer.parseInt(field[0]), field[1]));
        return body;
    }

    /** Asserts that a message has some fields, and that the standard's dictionary accepts it. */
    public static void assertHas(String message, String fields) {
        assertThat(message.split("\001", -1)).contains(fields.split("\\|", -1));
        boolean fix44 = message.startsWith("8=FIX.4.4");
        DataDictionary transport = dictionary(fix44 ? "FIX44.xml" : "FIXT11.xml");
        DataDictionary content = fix44 || MessageUtils.isAdminMessage(FixFrames.field(message, 35))
                ? transport
                : dictionary("FIX50SP2.xml");
        assertThatCode(() -> content.validate(new Message(message, transport, content, true), !fix44))
                .as(message)
                .doesNotThrowAnyException();
    }

    private static DataDictionary dictionary(String name) {
        return DICTIONARIES.computeIfAbsent(name, file -> {
            try {
                return new DataDictionary(file);
            } catch (ConfigError missing) {
                throw new IllegalStateException(missing);
            }
        });
    }
}
