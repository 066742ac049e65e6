/** Serializes orders, accounts, firms and rules from the read model into the JSON defined by the API contract. */
@NullMarked
package dev.bourse.gateway.json;

import org.jspecify.annotations.NullMarked;
