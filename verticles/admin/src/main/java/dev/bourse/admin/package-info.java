/**
 * The admin group: users, sessions, API keys, the audit log, alerts and the console. It is the API gateway of a signal
 * service. An exchange runs the gateway instead, which adds trading to {@link dev.bourse.admin.AdminServices}.
 */
@NullMarked
package dev.bourse.admin;

import org.jspecify.annotations.NullMarked;
