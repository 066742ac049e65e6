/**
 * Typed access to REST requests. Parsed JSON and parameters flow in, and checked values or errors flow out. The build
 * generates {@code Call}, {@code Body} and {@code Parameters} from {@code openapi.yaml}, so access rules and field
 * names are stated only in the contract.
 */
@NullMarked
package dev.bourse.platform.request;

import org.jspecify.annotations.NullMarked;
