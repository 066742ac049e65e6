package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.MessageText;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** The outputs of a core without restarts, for the same commands and times. */
final class ReplayedOutputs {
    private ReplayedOutputs() {}

    /** Applies the commands at the times in the given outputs. Each command must have at least one output. */
    static List<String> outputs(List<byte[]> commands, List<String> recorded) {
        ExchangeCore core = new ExchangeCore(100);
        MessageText text = new MessageText();
        List<String> outputs = new ArrayList<>();
        List<byte[]> all = new ArrayList<>(commands);
        all.addFirst(TestMarket.beginTimeline(
                Long.parseLong(recorded.getFirst().replaceFirst(".* timelineId=(\\d+) .*", "$1"))));
        for (byte[] command : all) {
            String recordedOutput = recorded.get(outputs.size());
            long time = Long.parseLong(recordedOutput.replaceFirst(".* timestamp=(\\d+) .*", "$1"));
            core.apply(
                    new UnsafeBuffer(command),
                    0,
                    command.length,
                    time,
                    (buffer, offset, length) -> outputs.add(text.text(buffer, offset)));
        }
        return outputs;
    }
}
