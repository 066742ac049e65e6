package dev.bourse.exchange.client;

/** Receives the outcome of each command exactly once, on the thread that polls. */
public interface AnswerListener {
    /** Called when a command was committed and applied. The answer is valid during the call only. */
    void onAnswer(long correlationId, ExchangeAnswer answer);

    /**
     * Called when the outcome of a command is unknown. The command may have been applied, or may still be applied. The
     * output stream shows its outcome.
     *
     * @param why the reason, as a text for people
     */
    void onUnknown(long correlationId, String why);

    /**
     * Returns the id of the timeline that the commands are meant for, or 0 for any. The exchange refuses them on
     * another one, where they would act on accounts and orders that the sender does not know.
     */
    default long timeline() {
        return 0;
    }

    /** Called when the client connects to a leader or loses it. It accepts and buffers commands in both cases. */
    default void onConnection(boolean connected, String state) {}
}
