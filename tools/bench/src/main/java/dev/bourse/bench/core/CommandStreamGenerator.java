package dev.bourse.bench.core;

import dev.bourse.bench.process.ChildJvm;
import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.simulation.SimulatedSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Generates a {@link CommandStream} with a running core, so that cancellations name open orders. This happens in a
 * separate JVM. Otherwise the measured code would be optimised for the generator.
 */
public final class CommandStreamGenerator {
    private CommandStreamGenerator() {}

    /** Generates a session with a number of timed commands. */
    static CommandStream make(SimulatedSession.Settings settings, int timed) throws IOException {
        Path file = Files.createTempFile("bourse-core", ".stream");
        try (ChildJvm jvm = ChildJvm.start(
                "2g",
                CommandStreamGenerator.class,
                settings.seed(),
                settings.instruments(),
                settings.accounts(),
                settings.openOrders(),
                settings.venue(),
                settings.moves(),
                timed,
                file)) {
            jvm.await("made");
            return CommandStream.read(file);
        } finally {
            Files.delete(file);
        }
    }

    /** Entry point of the separate JVM. It writes the stream to a file. */
    public static void main(String[] arguments) throws IOException {
        SimulatedSession.Settings settings = new SimulatedSession.Settings(
                Long.parseLong(arguments[0]),
                Integer.parseInt(arguments[1]),
                Integer.parseInt(arguments[2]),
                Integer.parseInt(arguments[3]),
                Boolean.parseBoolean(arguments[4]),
                Boolean.parseBoolean(arguments[5]));
        CommandStream stream = generate(settings, Integer.parseInt(arguments[6]));
        stream.write(Path.of(arguments[7]));
        System.out.println("made " + stream.count());
    }

    private static CommandStream generate(SimulatedSession.Settings settings, int timed) {
        CommandStream stream = CommandStream.empty();
        SimulatedSession session = new SimulatedSession(settings);
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
        OutputConsumer counting = (buffer, offset, length) -> {
            stream.countOutput(header.wrap(buffer, offset).templateId());
            if (header.templateId() == OrderAcceptedDecoder.TEMPLATE_ID) {
                stream.accepted(
                        accepted.wrapAndApplyHeader(buffer, offset, header).orderId());
            }
            session.onOutput(buffer, offset, length);
        };
        ExchangeDriver driver = new ExchangeDriver(
                settings.openOrders() * 2, () -> stream.count() * CommandStream.STEP_MICROS, counting);
        boolean prefilling = true;
        while (stream.count() < stream.timedFrom() + timed || prefilling) {
            int length = session.next();
            stream.add(session.buffer(), length);
            if (prefilling && !session.isSettingUp() && session.openOrders() >= settings.openOrders()) {
                prefilling = false;
                stream.beginTimed();
            }
            driver.send(session.buffer(), length);
        }
        return stream;
    }
}
