package dev.bourse.marketdata.multicast;

import dev.bourse.exchange.client.AeronContexts;
import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An embedded Aeron media driver for multicast, and its client. */
public final class EmbeddedMediaDriver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedMediaDriver.class);

    private final MediaDriver driver;
    private final Aeron aeron;

    /** Starts the driver and connects the client. */
    public EmbeddedMediaDriver() {
        driver = MediaDriver.launchEmbedded(AeronContexts.driver()
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(idle())
                .dirDeleteOnShutdown(true));
        aeron = Aeron.connect(AeronContexts.client(
                        driver.aeronDirectoryName(), failure -> LOG.error("Aeron reported an error", failure))
                .idleStrategy(idle()));
    }

    public Aeron aeron() {
        return aeron;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    private static BackoffIdleStrategy idle() {
        return new BackoffIdleStrategy(0, 0, TimeUnit.MICROSECONDS.toNanos(1), TimeUnit.MILLISECONDS.toNanos(1));
    }
}
