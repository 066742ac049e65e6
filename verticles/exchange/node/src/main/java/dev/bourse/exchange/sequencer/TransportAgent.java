package dev.bourse.exchange.sequencer;

import io.aeron.archive.Archive;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;
import org.jspecify.annotations.Nullable;

/**
 * Runs media driver and archive on one thread. Further idle threads would need too much processor time on small
 * machines.
 */
final class TransportAgent implements Agent {
    private final @Nullable AgentInvoker driver;
    private final AgentInvoker archive;

    /** @param archive an archive with the driver that it invokes, unless that has its own thread */
    TransportAgent(Archive archive) {
        driver = archive.context().mediaDriverAgentInvoker();
        this.archive = archive.invoker();
    }

    @Override
    public int doWork() {
        if (archive.isClosed() || (driver != null && driver.isClosed())) {
            throw new AgentTerminationException("the archive or the media driver has ended");
        }
        return (driver == null ? 0 : driver.invoke()) + archive.invoke();
    }

    @Override
    public String roleName() {
        return "bourse-sequencer-transport";
    }
}
