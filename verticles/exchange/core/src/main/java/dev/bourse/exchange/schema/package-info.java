/**
 * Describes the fields in each version of the core's messages. Given a message of any version, it determines the length
 * and fills in missing fields.
 */
@NullMarked
package dev.bourse.exchange.schema;

import org.jspecify.annotations.NullMarked;
