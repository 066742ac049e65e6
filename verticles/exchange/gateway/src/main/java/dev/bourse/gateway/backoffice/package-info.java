/**
 * The back office: users, accounts, firms, market rules, alerts, routing and the console. Its requests arrive over the
 * same protocols as orders, and result in exchange commands or store updates. It depends on the trading part of the
 * gateway, never the other way round.
 */
@NullMarked
package dev.bourse.gateway.backoffice;

import org.jspecify.annotations.NullMarked;
