/** What an exchange adds to the operator's console: pending work, restricted accounts and FIX sessions. */
@NullMarked
package dev.bourse.gateway.backoffice.console;

import org.jspecify.annotations.NullMarked;
