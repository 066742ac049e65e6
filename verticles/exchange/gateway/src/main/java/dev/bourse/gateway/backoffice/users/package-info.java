/**
 * What an exchange adds to users: demo accounts, trading limits on API keys, and the expiry of registrations that fail
 * KYC.
 */
@NullMarked
package dev.bourse.gateway.backoffice.users;

import org.jspecify.annotations.NullMarked;
