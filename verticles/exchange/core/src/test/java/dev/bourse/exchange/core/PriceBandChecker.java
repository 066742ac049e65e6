package dev.bourse.exchange.core;

import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.PriceBandsSetDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/** Records the trades outside the current price band of their instrument. */
final class PriceBandChecker implements OutputConsumer {
    final List<String> outside = new ArrayList<>();
    int trades;
    private final Map<Integer, Band> bands = new HashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PriceBandsSetDecoder set = new PriceBandsSetDecoder();
    private final ExecutedDecoder executed = new ExecutedDecoder();

    private record Band(long reference, int bps) {
        boolean holds(long price) {
            return bps == 0 || reference == 0 || Math.abs(price - reference) * 10_000 <= reference * bps;
        }
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        header.wrap(buffer, offset);
        if (header.templateId() == PriceBandsSetDecoder.TEMPLATE_ID) {
            set.wrapAndApplyHeader(buffer, offset, header);
            bands.put(set.instrumentId(), new Band(set.referencePrice(), set.bandBps()));
        } else if (header.templateId() == InstrumentAdjustedDecoder.TEMPLATE_ID) {
            InstrumentAdjustedDecoder adjusted =
                    new InstrumentAdjustedDecoder().wrapAndApplyHeader(buffer, offset, header);
            bands.computeIfPresent(
                    adjusted.instrumentId(), (id, band) -> new Band(adjusted.referencePrice(), band.bps()));
        } else if (header.templateId() == ExecutedDecoder.TEMPLATE_ID) {
            executed.wrapAndApplyHeader(buffer, offset, header);
            Band band = bands.get(executed.instrumentId());
            if (executed.liquidity() != Liquidity.AUCTION) {
                trades++;
                if (band == null || !band.holds(executed.price())) {
                    outside.add(executed + " with " + band);
                }
            }
        }
    }
}
