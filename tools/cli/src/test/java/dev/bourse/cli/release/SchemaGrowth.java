package dev.bourse.cli.release;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** Finds the changes of an SBE schema by which a later build would misread the messages of a release. */
final class SchemaGrowth {
    private static final List<String> LAYOUT =
            List.of("id", "type", "primitiveType", "encodingType", "length", "offset", "presence", "nullValue");

    private final List<String> faults = new ArrayList<>();
    private final int released;

    private SchemaGrowth(int released) {
        this.released = released;
    }

    /** Returns a sentence for each change that is not allowed. */
    static List<String> faults(byte[] before, byte[] now) {
        Element old = parse(before);
        SchemaGrowth growth = new SchemaGrowth(Integer.parseInt(old.getAttribute("version")));
        growth.compare("", old, parse(now));
        return growth.faults;
    }

    private void compare(String path, Element before, Element now) {
        if (!layout(before).equals(layout(now))) {
            faults.add(path + " was '" + layout(before) + "', and is now '" + layout(now) + "'");
        }
        Map<String, Element> old = children(before);
        Map<String, Element> grown = children(now);
        old.forEach((name, child) -> {
            if (grown.containsKey(name)) {
                compare(path + "/" + name, child, grown.get(name));
            } else {
                faults.add(path + "/" + name + " is gone");
            }
        });
        boolean ordered =
                now.getTagName().endsWith("message") || now.getTagName().equals("composite");
        if (ordered && !grown.keySet().stream().limit(old.size()).toList().equals(List.copyOf(old.keySet()))) {
            faults.add(path + " must keep its fields in their order, and new ones go to its end");
        }
        grown.forEach((name, child) -> {
            boolean versioned = ordered || child.getTagName().endsWith("message");
            if (versioned
                    && !old.containsKey(name)
                    && Integer.parseInt("0" + child.getAttribute("sinceVersion")) <= released) {
                faults.add(path + "/" + name + " is new, and needs sinceVersion=\"" + (released + 1) + "\"");
            }
        });
    }

    private static String layout(Element element) {
        return Stream.concat(
                        LAYOUT.stream()
                                .filter(element::hasAttribute)
                                .map(name -> name + "=" + element.getAttribute(name)),
                        Stream.of(element.getTextContent().strip())
                                .filter(value -> children(element).isEmpty()))
                .collect(Collectors.joining(" "))
                .strip();
    }

    private static Map<String, Element> children(Element parent) {
        Map<String, Element> children = new LinkedHashMap<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child) {
                children.put(child.hasAttribute("name") ? child.getAttribute("name") : child.getTagName(), child);
            }
        }
        return children;
    }

    private static Element parse(byte[] xml) {
        try {
            return DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(new ByteArrayInputStream(xml))
                    .getDocumentElement();
        } catch (IOException | SAXException | ParserConfigurationException invalid) {
            throw new IllegalArgumentException(invalid);
        }
    }
}
