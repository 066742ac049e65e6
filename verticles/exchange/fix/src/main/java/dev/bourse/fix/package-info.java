/**
 * The FIX gateway group, which accepts orders and requests and sends execution reports and market data. It reuses the
 * gateway's users, permissions, limits and exchange connection.
 */
@NullMarked
package dev.bourse.fix;

import org.jspecify.annotations.NullMarked;
