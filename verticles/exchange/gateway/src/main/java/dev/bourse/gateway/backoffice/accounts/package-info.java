/**
 * Account management endpoints for verification, transfers and risk limits. They turn customer and operator requests
 * into exchange commands.
 */
@NullMarked
package dev.bourse.gateway.backoffice.accounts;

import org.jspecify.annotations.NullMarked;
