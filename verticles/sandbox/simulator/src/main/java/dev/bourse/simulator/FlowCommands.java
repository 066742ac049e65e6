package dev.bourse.simulator;

import dev.bourse.exchange.message.CommandWriter;

/**
 * Sends an order flow's commands to its market: {@code commands.send(commands.writer().cancelOrder(0, account, id))}.
 */
public interface FlowCommands {
    /** Writes the next command. */
    CommandWriter writer();

    /** Sends the command that the writer has written last, which has this length in bytes. */
    void send(int length);

    /** Publishes a news item. */
    void publish(Headline headline);
}
