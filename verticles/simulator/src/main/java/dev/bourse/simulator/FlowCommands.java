package dev.bourse.simulator;

import dev.bourse.exchange.message.CommandWriter;

/** The way from an order flow to its market: {@code commands.send(commands.writer().cancelOrder(0, account, id))}. */
public interface FlowCommands {
    /** Writes the next command. */
    CommandWriter writer();

    /** Sends the command that the writer has written last, which has this length in bytes. */
    void send(int length);

    /** Tells everybody a piece of news. */
    void publish(Headline headline);
}
