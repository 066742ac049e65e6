package dev.bourse.admin.identity;

/** The source of the accounts of a trader: either an own account, or a firm. */
public sealed interface Affiliation permits AccountClaim, FirmMembership {}
