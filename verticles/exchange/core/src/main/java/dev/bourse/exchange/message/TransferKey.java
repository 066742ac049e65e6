package dev.bourse.exchange.message;

/**
 * Identifies a transfer in commands.
 *
 * @param accountId account number
 * @param id id that the exchange gave the transfer
 * @param reference reference that its sender chose
 */
public record TransferKey(int accountId, long id, String reference) {}
