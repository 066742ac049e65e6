/**
 * The back office: users, accounts, firms, the market's rules, alerts, routing and the console. Its calls flow in
 * through the same protocols as orders, and commands and changes of its stores flow out. It builds on trading, which is
 * the rest of the gateway and never depends on it.
 */
@NullMarked
package dev.bourse.gateway.backoffice;

import org.jspecify.annotations.NullMarked;
