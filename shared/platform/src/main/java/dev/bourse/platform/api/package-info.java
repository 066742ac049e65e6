/**
 * The documents of the API as Java types, which the build generates from {@code openapi.yaml} as the class {@code Api}.
 * Values flow in through a method for each field, and JSON flows out. So only the contract spells the names and types
 * of fields, and the compiler finds code that disagrees with it.
 */
@NullMarked
package dev.bourse.platform.api;

import org.jspecify.annotations.NullMarked;
