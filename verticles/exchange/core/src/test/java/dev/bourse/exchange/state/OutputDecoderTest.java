package dev.bourse.exchange.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.OutputListener;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class OutputDecoderTest {
    private static final int LONGEST = 512;

    private final List<String> calls = new ArrayList<>();
    private final OutputDecoder decoder = new OutputDecoder((OutputListener) Proxy.newProxyInstance(
            OutputListener.class.getClassLoader(),
            new Class<?>[] {OutputListener.class},
            (proxy, method, arguments) -> {
                if (method.getName().equals("number")) {
                    return 6L;
                }
                calls.add(
                        method.getName().equals("onHeader") ? arguments[0] + " at " + arguments[1] : method.getName());
                return null;
            }));

    @Test
    void eachOutputOfTheSchemaReachesTheMethodOfItsKind() throws Exception {
        List<String> expected = new ArrayList<>();
        NodeList messages = schema().getElementsByTagName("sbe:message");
        for (int i = 0; i < messages.getLength(); i++) {
            Element message = (Element) messages.item(i);
            Element first = (Element) message.getElementsByTagName("field").item(0);
            if (first.getAttribute("name").equals("outputNumber")) {
                decoder.decode(output(Integer.parseInt(message.getAttribute("id")), 7, 1_000), 0);
                expected.addAll(List.of("7 at 1000", "on" + message.getAttribute("name")));
            }
        }
        assertThat(calls).isEqualTo(expected).hasSizeGreaterThan(50);
    }

    @Test
    void anOutputAfterAGapAndARepeatedOneAreRejected() {
        assertThatThrownBy(() -> decoder.decode(output(101, 8, 0), 0)).hasMessage("output 8 came after output 6");
        assertThatThrownBy(() -> decoder.decode(output(101, 6, 0), 0)).hasMessage("output 6 came after output 6");
        assertThat(calls).isEmpty();
    }

    private static UnsafeBuffer output(int template, long number, long time) {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[LONGEST]);
        new MessageHeaderEncoder()
                .wrap(buffer, 0)
                .blockLength(LONGEST - MessageHeaderEncoder.ENCODED_LENGTH)
                .templateId(template)
                .schemaId(MessageHeaderDecoder.SCHEMA_ID)
                .version(MessageHeaderDecoder.SCHEMA_VERSION);
        buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, number);
        buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH + 2 * Long.BYTES, time);
        return buffer;
    }

    private static Element schema() throws Exception {
        try (InputStream schema = OutputDecoderTest.class.getResourceAsStream("/protocol/core.xml")) {
            return DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(schema)
                    .getDocumentElement();
        }
    }
}
