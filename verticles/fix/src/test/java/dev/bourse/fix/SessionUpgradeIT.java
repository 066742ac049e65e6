package dev.bourse.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.fix.message.FixFrames;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The way of sessions from PostgreSQL into the log. */
class SessionUpgradeIT {
    private static final String ORDER = "|55=" + TestVenue.SYMBOL + "|60=20260101-00:00:00|38=10|40=2|44=100";

    @Test
    void aSessionOfVersionTwoKeepsItsNumbersOrdersAndMessagesAndThenNeedsNoDatabase() throws IOException {
        try (TestVenue venue = new TestVenue(2);
                FixWire buyer = new FixWire(venue.trader());
                FixWire seller = new FixWire(venue.trader())) {
            buyer.logOn(venue.port(), "");
            buyer.send("35=D|11=a|54=1" + ORDER).expect("150=0");
            String report = buyer.send("35=G|11=b|41=a|54=1" + ORDER.replace("38=10", "38=20"))
                    .expect("150=5");
            int number = FixFrames.numberOf(report);

            venue.switchVersion();
            // The connection ends with a Logout, unless the import takes the session first.
            await().until(buyer::read, String::isEmpty);
            // A new session waits for the end of the import.
            seller.logOn(venue.port(), "");
            venue.killDatabase();
            seller.send("35=D|11=s|54=2" + ORDER).expect("150=0");

            assertThat(FixFrames.numberOf(buyer.logOn(venue.port(), ""))).isGreaterThan(number);
            buyer.expect("11=b|150=F|14=10");
            buyer.send("35=2|7=" + number + "|16=" + number).expect("43=Y|17=" + FixFrames.field(report, 17));
            buyer.send("35=G|11=c|41=b|54=1" + ORDER.replace("38=10", "38=30")).expect("11=c|150=5|151=20");
        }
    }
}
