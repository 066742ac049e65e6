/**
 * The JSON form of orders, accounts, firms and rules. Values of the read model flow in, and the documents of the
 * contract flow out.
 */
@NullMarked
package dev.bourse.gateway.json;

import org.jspecify.annotations.NullMarked;
