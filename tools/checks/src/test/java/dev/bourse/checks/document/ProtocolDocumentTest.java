package dev.bourse.checks.document;

import dev.bourse.checks.Repository;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** The tables in the documents of the protocols are generated from the schemas. */
class ProtocolDocumentTest {
    private static final int LINE = 99;

    @ParameterizedTest
    @CsvSource({
        "verticles/exchange/core, core, core",
        "verticles/exchange/core, sequencer, sequencer",
        "clients/java, binary, exchange-binary",
        "verticles/exchange/marketdata, multicast, marketdata-multicast"
    })
    @DisplayName("each message and enumeration of a schema has its table in docs/reference/protocol")
    void tables(String module, String schema, String name) throws Exception {
        Path xml = Repository.root().resolve(module + "/src/main/resources/protocol/" + schema + ".xml");
        new GeneratedTables("docs/reference/protocol/" + name + ".md", "<!-- Tables from " + schema + ".xml -->")
                .assertEqual(tables(parse(xml)));
    }

    private static Element parse(Path xml) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(xml.toFile())
                .getDocumentElement();
    }

    private static String tables(Element schema) {
        StringBuilder out = new StringBuilder();
        List<Element> messages = children(schema, "sbe:message");
        // Only the core has commands and outputs.
        List<Element> outputs =
                messages.stream().filter(ProtocolDocumentTest::isOutput).toList();
        List<Element> others =
                messages.stream().filter(message -> !isOutput(message)).toList();
        if (outputs.isEmpty() || others.isEmpty()) {
            section(out, "Messages", messages);
        } else {
            section(out, "Commands", others);
            section(out, "Outputs", outputs);
        }
        out.append("\n## Enumerations\n");
        for (Element each : children(schema, "enum")) {
            out.append("\n### ").append(each.getAttribute("name")).append("\n\n");
            out.append("| code | name | meaning |\n|---|---|---|\n");
            for (Element value : children(each, "validValue")) {
                out.append("| %s | %s | %s |%n"
                        .formatted(
                                value.getTextContent(), value.getAttribute("name"), value.getAttribute("description")));
            }
        }
        return out.toString();
    }

    private static void section(StringBuilder out, String title, List<Element> messages) {
        out.append("\n## ").append(title).append('\n');
        for (Element message : messages) {
            out.append("\n### %s (%d)%n%n".formatted(message.getAttribute("name"), id(message)));
            out.append(wrapped(message.getAttribute("description") + ".")).append("\n\n");
            out.append("| offset | field | type | meaning |\n|---|---|---|---|\n");
            int offset = 0;
            for (Element field : children(message, "field")) {
                String type = field.getAttribute("type");
                out.append("| %d | %s | %s | %s |%n"
                        .formatted(offset, field.getAttribute("name"), type, field.getAttribute("description")));
                offset += length(message.getOwnerDocument().getDocumentElement(), type);
            }
        }
    }

    /** The length of a type of the schema in bytes. */
    private static int length(Element schema, String type) {
        if (type.matches("char|u?int(8|16|32|64)")) {
            return type.equals("char") ? 1 : Integer.parseInt(type.replaceAll("\\D", "")) / Byte.SIZE;
        }
        Element defined = children(children(schema, "types").getFirst(), "*").stream()
                .filter(each -> each.getAttribute("name").equals(type)
                        && !each.getTagName().equals("validValue"))
                .findFirst()
                .orElseThrow();
        return length(schema, defined);
    }

    private static int length(Element schema, Element type) {
        return switch (type.getTagName()) {
            case "type" ->
                length(schema, type.getAttribute("primitiveType"))
                        * (type.hasAttribute("length") ? Integer.parseInt(type.getAttribute("length")) : 1);
            case "ref" -> length(schema, type.getAttribute("type"));
            case "composite" ->
                children(type, "*").stream()
                        .mapToInt(part -> length(schema, part))
                        .sum();
            default -> length(schema, type.getAttribute("encodingType"));
        };
    }

    private static String wrapped(String text) {
        return text.replaceAll("(.{1," + LINE + "})( |$)", "$1\n").strip();
    }

    private static boolean isOutput(Element message) {
        return children(message, "field").stream()
                .anyMatch(field -> field.getAttribute("name").equals("outputNumber"));
    }

    private static int id(Element message) {
        return Integer.parseInt(message.getAttribute("id"));
    }

    private static List<Element> children(Element parent, String tag) {
        NodeList nodes = parent.getElementsByTagName(tag);
        List<Element> elements = new ArrayList<>();
        for (int i = 0; i < nodes.getLength(); i++) {
            elements.add((Element) nodes.item(i));
        }
        return elements;
    }
}
