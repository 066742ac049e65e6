package dev.bourse.exchange.generator;

import static java.util.stream.Collectors.joining;

import dev.bourse.exchange.generator.SbeSchema.Field;
import dev.bourse.exchange.generator.SbeSchema.Message;
import dev.bourse.exchange.generator.SbeSchema.Topic;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Writes one source file for each of its templates. In the part of a template that repeats for each message,
 * {@code $Name}, {@code $name} and {@code $NAME} stand for the name of the message, and {@code $description} for its
 * description.
 */
public final class ProtocolGenerator {
    /** A caller mixes up more numbers than these without noticing. */
    private static final int MAX_POSITIONAL_NUMBERS = 5;

    /** The statement that removes what the previous message has left in the buffer. */
    private static final String CLEAR =
            "buffer.setMemory(0, MessageHeaderEncoder.ENCODED_LENGTH + $NameEncoder.BLOCK_LENGTH, (byte) 0);";

    private final SbeSchema schema;
    private final Path folder;

    private ProtocolGenerator(SbeSchema schema, Path root) {
        this.schema = schema;
        folder = root.resolve(schema.javaPackage().replace('.', '/'));
    }

    /** Takes the schema, and the root folder of the generated sources. */
    public static void main(String[] arguments) throws Exception {
        new ProtocolGenerator(SbeSchema.read(Path.of(arguments[0])), Path.of(arguments[1])).generate();
    }

    private void generate() throws IOException {
        try (DirectoryStream<Path> earlier = Files.newDirectoryStream(Files.createDirectories(folder))) {
            for (Path file : earlier) {
                Files.delete(file);
            }
        }
        write("CommandEncoders", commandEncoders());
        write("CommandType", commandType());
        write("CommandDecoders", commandDecoders());
        write("OutputEncoders", outputEncoders());
        write("OutputDispatcher", outputDispatcher());
        write("OutputListener", outputListener());
        write("RejectedField", rejectedField());
        for (Topic topic : schema.topics()) {
            write(topic.name() + "Listener", topicListener(topic));
        }
        // The build takes the time of this file for that of all, so it is the last.
        write("MessageTable", messageTable());
    }

    private void write(String type, String source) throws IOException {
        String head = "// Generated from core.xml by ProtocolGenerator.\npackage " + schema.javaPackage() + ";\n\n";
        Files.writeString(folder.resolve(type + ".java"), head + source);
    }

    private String commandEncoders() {
        List<Message> commands = schema.commands();
        return """
                import org.agrona.MutableDirectBuffer;
                import org.agrona.sbe.MessageEncoderFlyweight;

                /**
                 * Writes commands with their header to the start of a buffer, without allocation. A field that is not
                 * set has no value if it is optional, and is 0 otherwise. Not thread-safe.
                 */
                public class CommandEncoders {
                    protected final MutableDirectBuffer buffer;
                    protected final MessageHeaderEncoder header = new MessageHeaderEncoder();
                %s
                    public CommandEncoders(MutableDirectBuffer buffer) {
                        this.buffer = buffer;
                    }

                    /** Returns the length of a command with its header. */
                    public final int lengthOf(MessageEncoderFlyweight command) {
                        return MessageHeaderEncoder.ENCODED_LENGTH + command.sbeBlockLength();
                    }
                %s}
                """.formatted(codecs(commands, "Encoder"), each(commands, ProtocolGenerator::writers));
    }

    private static String writers(Message command) {
        String begin = begin(command) + ".correlationId(correlationId)";
        StringBuilder methods = new StringBuilder();
        if (command.fields().size() > 1) {
            methods.append("""

                    /** $description. Returns the encoder, with which the caller sets the fields. */
                    public $NameEncoder $name(long correlationId) {
                        %s
                        return %s;
                    }
                    """.formatted(CLEAR, begin));
        }
        for (List<Field> parameters : command.parameterLists()) {
            long numbers = 1 + parameters.stream().filter(Field::isNumber).count();
            if (numbers > MAX_POSITIONAL_NUMBERS) {
                throw new IllegalArgumentException("bourse:parameters of " + command.name() + " must have at most "
                        + MAX_POSITIONAL_NUMBERS + " numbers with the correlation id, but has " + numbers);
            }
            String tags = join(parameters, field -> " * @param " + field.name() + " " + field.description() + "\n");
            String declarations = join(parameters, field -> ", " + field.javaType() + " " + field.name());
            String setters = join(parameters, field -> "." + field.name() + "(" + field.encoded() + ")");
            methods.append("""

                    /**
                     * $description.
                     *
                    %s * @return the length of the command
                     */
                    public int $name(long correlationId%s) {
                        %s
                        return lengthOf(%s);
                    }
                    """.formatted(tags, declarations, CLEAR, begin + setters));
        }
        return methods.toString();
    }

    private String commandType() {
        return """
                /** The kinds of commands. A switch over them without a default finds the one that it lacks. */
                public enum CommandType {
                %s    ;

                    private static final CommandType[] BY_TEMPLATE_ID = new CommandType[%s];

                    static {
                %s    }

                    /** Returns the kind of a command. The caller has checked that the schema has such a command. */
                    public static CommandType of(int templateId) {
                        return BY_TEMPLATE_ID[templateId];
                    }
                }
                """.formatted(
                        each(schema.commands(), command -> "/** $description. */\n$NAME,"),
                        schema.commands().stream().mapToInt(Message::id).max().orElseThrow() + 1,
                        each(schema.commands(), command -> "    BY_TEMPLATE_ID[$NameDecoder.TEMPLATE_ID] = $NAME;"));
    }

    private String commandDecoders() {
        return """
                import org.agrona.DirectBuffer;

                /** Reads a command as one of the kinds of {@link CommandType}, without allocation. Not thread-safe. */
                public final class CommandDecoders {
                %s
                    private DirectBuffer buffer;
                    private int block;

                    /** Points at the header of a command that has all fields of the newest version. */
                    public void wrap(DirectBuffer buffer, int offset) {
                        if (this.buffer != buffer) {
                            this.buffer = buffer;
                        }
                        block = offset + MessageHeaderDecoder.ENCODED_LENGTH;
                    }
                %s}
                """.formatted(codecs(schema.commands(), "Decoder"), each(schema.commands(), command -> """

                /** $description. */
                public $NameDecoder $name() {
                    return $name.wrap(buffer, block, $NameDecoder.BLOCK_LENGTH, $NameDecoder.SCHEMA_VERSION);
                }
                """));
    }

    private String outputEncoders() {
        return """
                import org.agrona.MutableDirectBuffer;

                /**
                 * Begins outputs with their header at the start of a buffer, without allocation. A field that is not
                 * set has no value if it is optional, and is 0 otherwise. Not thread-safe.
                 */
                public final class OutputEncoders {
                    private final MutableDirectBuffer buffer;
                    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
                %s
                    private long number;
                    private long command;
                    private long time;
                    private long correlationId;

                    public OutputEncoders(MutableDirectBuffer buffer) {
                        this.buffer = buffer;
                    }

                    /** Sets the fields with which the next output begins. */
                    public OutputEncoders numbered(long number, long command, long time, long correlationId) {
                        this.number = number;
                        this.command = command;
                        this.time = time;
                        this.correlationId = correlationId;
                        return this;
                    }
                %s}
                """.formatted(codecs(schema.outputs(), "Encoder"), each(schema.outputs(), output ->
                """

                /** $description. */
                public $NameEncoder $name() {
                    %s
                    return %s
                            .outputNumber(number).commandNumber(command).timestamp(time).correlationId(correlationId);
                }
                """.formatted(CLEAR, begin(output))));
    }

    private String outputDispatcher() {
        return """
                import org.agrona.DirectBuffer;

                /** Passes an output to the method for its kind, without allocation. Not thread-safe. */
                public final class OutputDispatcher {
                    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
                %s
                    /** Passes on the output whose header is at an offset. */
                    public void dispatch(DirectBuffer buffer, int offset, OutputListener listener) {
                        int block = offset + MessageHeaderDecoder.ENCODED_LENGTH;
                        int length = header.wrap(buffer, offset).blockLength();
                        int version = header.version();
                        int id = header.templateId();
                        switch (id) {
                %s            default -> throw new IllegalStateException("no output has the template id " + id);
                        }
                    }
                }
                """.formatted(codecs(schema.outputs(), "Decoder"), each(schema.outputs(), output -> """
                        case $NameDecoder.TEMPLATE_ID -> listener.on$Name($name.wrap(buffer, block, length, version));
                """));
    }

    private String outputListener() {
        return """
                /**
                 * Receives the outputs of the core in order, with one method for each kind. An event is only valid
                 * during the call, because the next output of its kind overwrites it.
                 *
                 * <p>A reader that keeps state implements the listeners of its topics, such as {@link BookListener}.
                 * Their methods have no default, so that the reader does not compile until it handles a new output.
                 */
                public interface OutputListener {
                    /** Returns the number of the last output that was received, or 0. The next has the next number. */
                    long number();

                    /** Receives the number and the time of an output. The method of its kind is called next. */
                    void onHeader(long number, long timeMicros);
                %s}
                """.formatted(each(schema.outputs(), output -> """

                /** $description. */
                default void on$Name($NameDecoder event) {}
                """));
    }

    private String topicListener(Topic topic) {
        List<Message> outputs = schema.outputs().stream()
                .filter(output -> output.topics().contains(topic.name()))
                .toList();
        return """
                /** A reader that has to handle all outputs of a topic. %s. */
                public interface %sListener extends OutputListener {%s}
                """.formatted(topic.description(), topic.name(), each(outputs, output -> """

                @Override
                void on$Name($NameDecoder event);
                """));
    }

    private String rejectedField() {
        String cases = schema.reasons().stream()
                .map(reason -> "            case " + reason.name() + " -> Optional.of(\"" + reason.field() + "\");\n")
                .collect(joining());
        return """
                import java.util.Optional;

                /** The field of a request that a rejection is about, if the output does not name one itself. */
                public final class RejectedField {
                    private RejectedField() {}

                    /** Returns the name that the field has in the APIs. Empty if the reason concerns no one field. */
                    public static Optional<String> of(RejectReason reason) {
                        return switch (reason) {
                %s            default -> Optional.empty();
                        };
                    }
                }
                """.formatted(cases);
    }

    private String messageTable() {
        return """
                import java.util.ArrayList;
                import java.util.List;
                import java.util.Map;
                import java.util.TreeMap;
                import org.agrona.sbe.MessageDecoderFlyweight;

                /** All commands and outputs, in the order of the schema. */
                public final class MessageTable {
                    private MessageTable() {}

                    /** Describes a message. Its lengths are those of its block, by each version that changed it. */
                    public interface Row<T> {
                        T of(String name, int templateId, boolean command, TreeMap<Integer, Integer> lengths);
                    }

                    /** Returns a row for each message. */
                    public static <T> List<T> rows(Row<T> row) {
                        List<T> rows = new ArrayList<>();
                %s        return rows;
                    }

                    /** Returns a new decoder, or null if no message has this template id. */
                    public static MessageDecoderFlyweight newDecoder(int templateId) {
                        return switch (templateId) {
                %s            default -> null;
                        };
                    }
                }
                """.formatted(
                        each(schema.messages(), ProtocolGenerator::row),
                        each(schema.messages(), any -> "        case $NameDecoder.TEMPLATE_ID -> new $NameDecoder();"));
    }

    /** In each version, a message ends where the first field of the next one begins. */
    private static String row(Message message) {
        List<String> lengths = new ArrayList<>();
        int version = message.sinceVersion();
        for (Field field : message.fields()) {
            if (field.sinceVersion() > version) {
                lengths.add(version + ", $NameDecoder." + field.name() + "EncodingOffset()");
                version = field.sinceVersion();
            }
        }
        lengths.add(version + ", $NameDecoder.BLOCK_LENGTH");
        return "    rows.add(row.of(\"$Name\", $NameDecoder.TEMPLATE_ID, %s, new TreeMap<>(Map.of(%s))));"
                .formatted(message.isCommand(), String.join(", ", lengths));
    }

    /** The expression that writes the header and the null values of a message, and gives its encoder. */
    private static String begin(Message message) {
        List<Field> optional = message.fields().stream().filter(Field::optional).toList();
        return "this.$name.wrapAndApplyHeader(buffer, 0, header)"
                + join(optional, field -> "." + field.name() + "($NameEncoder." + field.name() + "NullValue())");
    }

    private static String codecs(List<Message> messages, String kind) {
        return each(messages, message -> "private final $Name" + kind + " $name = new $Name" + kind + "();");
    }

    /** Repeats a template for each message, indented as a member of a class. */
    private static String each(List<Message> messages, Function<Message, String> template) {
        return join(
                messages,
                message -> template.apply(message)
                        .replace("$Name", message.name())
                        .replace("$name", message.variable())
                        .replace("$NAME", message.constant())
                        .replace("$description", message.description())
                        .indent(4));
    }

    private static <T> String join(List<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(joining());
    }
}
