package dev.bourse.admin.access;

/** What a member of a firm may do with an account. */
public enum FirmRight {
    /** See balances, orders, events and reports. */
    READ,
    /** Place and change orders. */
    TRADE,
    /** Cancel orders. */
    CANCEL,
    /** Set limits and engage kill switches. */
    LIMIT,
    /** Allocate trades and answer give-ups. */
    ALLOCATE,
    /** Request deposits and withdrawals. */
    TRANSFER,
    /** Open and close accounts, and manage members. */
    MANAGE
}
