package dev.bourse.exchange.generator;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** What the generator needs to know of {@code core.xml}. */
record SbeSchema(String javaPackage, List<Topic> topics, List<Message> messages, List<Reason> reasons) {
    /** The topic of an output that only its sender waits for. It has no listener. */
    static final String NO_TOPIC = "None";

    /** Something that readers keep track of, such as order books. */
    record Topic(String name, String description) {}

    /** A reason for rejections that concerns one field of a request, by the name that the field has in the APIs. */
    record Reason(String name, String field) {}

    /**
     * A field of a message.
     *
     * @param javaType the type of a parameter for it
     * @param optional whether it has a null value other than 0
     */
    record Field(String name, String description, String javaType, boolean optional, int sinceVersion) {
        boolean isNumber() {
            return List.of("long", "int", "short").contains(javaType);
        }

        /** The expression that gives the encoder the value of a parameter with this name. */
        String encoded() {
            return javaType.equals("boolean") ? name + " ? Flag.YES : Flag.NO" : name;
        }
    }

    /** A command or an output. */
    record Message(Element xml, List<Field> fields) {
        String name() {
            return xml.getAttribute("name");
        }

        int id() {
            return Integer.parseInt(xml.getAttribute("id"));
        }

        String description() {
            return xml.getAttribute("description");
        }

        int sinceVersion() {
            return since(xml);
        }

        /** A command begins with its correlation id, and an output with its number. */
        boolean isCommand() {
            return fields.getFirst().name().equals("correlationId");
        }

        List<String> topics() {
            return words(xml.getAttribute("bourse:topics"));
        }

        /** The parameters after the correlation id of each method that writes the whole command. */
        List<List<Field>> parameterLists() {
            if (fields.size() == 1) {
                return List.of(List.of());
            }
            return Arrays.stream(xml.getAttribute("bourse:parameters").split(","))
                    .filter(list -> !list.isBlank())
                    .map(list -> words(list).stream().map(this::field).toList())
                    .toList();
        }

        /** The name for methods and fields, such as {@code placeOrder}. */
        String variable() {
            return Character.toLowerCase(name().charAt(0)) + name().substring(1);
        }

        /** The name for constants, such as {@code PLACE_ORDER}. */
        String constant() {
            return name().replaceAll("(?<=.)(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
        }

        private Field field(String name) {
            return fields.stream()
                    .filter(field -> field.name().equals(name))
                    .findAny()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "a parameter of " + name() + " must be one of its fields, but is " + name));
        }
    }

    static SbeSchema read(Path file) throws IOException, ParserConfigurationException, SAXException {
        Element root = DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(file.toFile())
                .getDocumentElement();
        Map<String, Element> types = new HashMap<>();
        children(root, "type").forEach(type -> types.put(type.getAttribute("name"), type));
        List<Topic> topics = children(root, "bourse:topic").stream()
                .map(topic -> new Topic(topic.getAttribute("name"), topic.getAttribute("description")))
                .toList();
        List<Message> messages = children(root, "sbe:message").stream()
                .map(message -> new Message(
                        message,
                        children(message, "field").stream()
                                .map(field -> field(field, types))
                                .toList()))
                .toList();
        List<Reason> reasons = children(root, "validValue").stream()
                .filter(value -> value.hasAttribute("bourse:field"))
                .map(value -> new Reason(value.getAttribute("name"), value.getAttribute("bourse:field")))
                .toList();
        SbeSchema schema = new SbeSchema(root.getAttribute("package"), topics, messages, reasons);
        schema.outputs().forEach(schema::requireTopics);
        return schema;
    }

    List<Message> commands() {
        return messages.stream().filter(Message::isCommand).toList();
    }

    List<Message> outputs() {
        return messages.stream().filter(message -> !message.isCommand()).toList();
    }

    private void requireTopics(Message output) {
        List<String> known = topics.stream().map(Topic::name).toList();
        List<String> named = output.topics();
        if (named.isEmpty() || !(known.containsAll(named) || named.equals(List.of(NO_TOPIC)))) {
            throw new IllegalArgumentException("bourse:topics of the output " + output.name() + " must be " + NO_TOPIC
                    + " or some of " + known + ", but is " + named);
        }
    }

    private static Field field(Element field, Map<String, Element> types) {
        String name = field.getAttribute("type");
        Element type = types.get(name);
        String javaType = switch (type == null ? name : type.getAttribute("primitiveType")) {
            case "int64" -> "long";
            case "int32", "uint16" -> "int";
            case "uint8" -> "short";
            case "char" -> "String";
            case "Flag" -> "boolean";
            default -> name;
        };
        boolean optional = type != null && type.getAttribute("presence").equals("optional");
        return new Field(
                field.getAttribute("name"), field.getAttribute("description"), javaType, optional, since(field));
    }

    private static int since(Element element) {
        return Integer.parseInt("0" + element.getAttribute("sinceVersion"));
    }

    private static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
    }

    private static List<Element> children(Element parent, String tag) {
        NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> (Element) nodes.item(i))
                .toList();
    }
}
