package dev.bourse.admin.store.database;

import dev.bourse.admin.audit.AuditEntry;
import io.vertx.core.json.JsonObject;

/**
 * An entry of the audit log that the database did not have when the gateway stopped, as one line of JSON.
 *
 * @param resultOf the number of the entry whose result this is, or 0
 */
record UnstoredAudit(AuditEntry entry, long resultOf) {
    /** The file in the gateway's folder. */
    static final String FILE = "unstored-audit.jsonl";

    static UnstoredAudit parse(String line) {
        JsonObject json = new JsonObject(line);
        return new UnstoredAudit(
                new AuditEntry(
                        0,
                        json.getLong("timeMillis"),
                        new AuditEntry.Caller(
                                json.getString("user"),
                                json.getString("role"),
                                json.getString("credential"),
                                json.getString("address")),
                        json.getString("call"),
                        json.getString("parameters"),
                        new AuditEntry.Outcome(
                                json.getInteger("status"),
                                json.getString("code"),
                                json.getString("oldValue"),
                                json.getString("newValue"))),
                json.getLong("resultOf"));
    }

    String line() {
        return new JsonObject()
                        .put("timeMillis", entry.timeMillis())
                        .put("user", entry.caller().user())
                        .put("role", entry.caller().role())
                        .put("credential", entry.caller().credential())
                        .put("address", entry.caller().address())
                        .put("call", entry.call())
                        .put("parameters", entry.parameters())
                        .put("status", entry.outcome().status())
                        .put("code", entry.outcome().code())
                        .put("oldValue", entry.outcome().oldValue())
                        .put("newValue", entry.outcome().newValue())
                        .put("resultOf", resultOf)
                + "\n";
    }
}
