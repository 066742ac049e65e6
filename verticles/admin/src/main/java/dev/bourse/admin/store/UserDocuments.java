package dev.bourse.admin.store;

import static dev.bourse.platform.api.ApiDocument.unlessEmpty;
import static dev.bourse.platform.api.ApiDocument.unlessZero;

import dev.bourse.admin.access.KeyLimits;
import dev.bourse.admin.identity.FirmMembership;
import dev.bourse.platform.api.Api;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.Optional;

/** JSON for a user's key limits and firm membership, shared by the API, the audit log and the database. */
public final class UserDocuments {
    private UserDocuments() {}

    /** The document of the limits, empty if there are none. */
    public static Optional<Api.KeyLimits> document(KeyLimits limits) {
        Api.KeyLimits json = new Api.KeyLimits()
                .symbols(limits.symbols().isEmpty() ? null : limits.symbols())
                .asset(unlessEmpty(limits.asset()))
                .maxOrderValue(limits.maxOrderValue().signum() == 0 ? null : limits.maxOrderValue())
                .maxDayValue(limits.maxDayValue().signum() == 0 ? null : limits.maxDayValue())
                .collarBps(unlessZero(limits.collarBps()));
        return json.json().isEmpty() ? Optional.empty() : Optional.of(json);
    }

    /** Adds the limits to a stored object, unless there are none, and returns it. */
    public static JsonObject addTo(JsonObject stored, KeyLimits limits) {
        document(limits).ifPresent(document -> stored.put("limits", document.json()));
        return stored;
    }

    /** Reads what {@link #addTo} has added. */
    public static KeyLimits of(JsonObject stored) {
        Api.KeyLimits json = new Api.KeyLimits(stored.getJsonObject("limits", new JsonObject()));
        return new KeyLimits(
                json.symbols(),
                json.asset().orElse(""),
                json.maxOrderValue().orElse(BigDecimal.ZERO),
                json.maxDayValue().orElse(BigDecimal.ZERO),
                json.collarBps().orElse(0L).intValue());
    }

    /** The firm and the role of a member. */
    public static Api.FirmMember membership(FirmMembership member) {
        Api.FirmMember json = new Api.FirmMember().firm(member.firm()).role(member.role());
        return member.accounts().isEmpty()
                ? json
                : json.accounts(member.accounts().stream()
                        .sorted()
                        .map(Integer::longValue)
                        .toList());
    }
}
