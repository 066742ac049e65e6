package dev.bourse.fix.message;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import quickfix.FieldMap;
import quickfix.field.AccountType;
import quickfix.field.ApplVerID;
import quickfix.field.ComplianceID;
import quickfix.field.CstmApplVerID;
import quickfix.field.CustOrderCapacity;
import quickfix.field.DeliverToCompID;
import quickfix.field.DeliverToLocationID;
import quickfix.field.DeliverToSubID;
import quickfix.field.EncodedText;
import quickfix.field.EncodedTextLen;
import quickfix.field.HandlInst;
import quickfix.field.LocateReqd;
import quickfix.field.MDEntryType;
import quickfix.field.ManualOrderIndicator;
import quickfix.field.NoMDEntryTypes;
import quickfix.field.NoOrders;
import quickfix.field.NoPartyIDs;
import quickfix.field.NoPartySubIDs;
import quickfix.field.NoRelatedSym;
import quickfix.field.NoTradingSessions;
import quickfix.field.OrderCapacity;
import quickfix.field.PartyID;
import quickfix.field.PartyIDSource;
import quickfix.field.PartyRole;
import quickfix.field.PartySubID;
import quickfix.field.PartySubIDType;
import quickfix.field.SecondaryClOrdID;
import quickfix.field.SecureData;
import quickfix.field.SecurityDesc;
import quickfix.field.SecurityType;
import quickfix.field.SettlType;
import quickfix.field.SolicitedFlag;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TradingSessionID;
import quickfix.field.TradingSessionSubID;
import quickfix.field.TransactTime;
import quickfix.field.XmlData;

/**
 * Refuses the fields of a request that Bourse would not obey. A field that is ignored could be a client's stop loss
 * with a mistyped tag, or its instruction to trade later.
 */
public final class RequestTags {
    /** FIX's value for a Symbol that must be present and names nothing. */
    public static final String NO_SYMBOL = "[N/A]";

    /** Informational fields, which request no behaviour. */
    private static final Set<Integer> HARMLESS = Set.of(
            TransactTime.FIELD,
            HandlInst.FIELD,
            Text.FIELD,
            EncodedTextLen.FIELD,
            EncodedText.FIELD,
            SecurityDesc.FIELD,
            ComplianceID.FIELD,
            SolicitedFlag.FIELD,
            SecondaryClOrdID.FIELD,
            OrderCapacity.FIELD,
            AccountType.FIELD,
            CustOrderCapacity.FIELD,
            ManualOrderIndicator.FIELD,
            NoPartyIDs.FIELD,
            PartyID.FIELD,
            PartyIDSource.FIELD,
            PartyRole.FIELD,
            NoPartySubIDs.FIELD,
            PartySubID.FIELD,
            PartySubIDType.FIELD);

    /** Fields that are accepted with one value, which matches what Bourse does anyway. */
    private static final Map<Integer, String> ONLY_VALUES =
            Map.of(SecurityType.FIELD, SecurityType.COMMON_STOCK, LocateReqd.FIELD, "N", SettlType.FIELD, "0");

    /** The fields of the standard header that ask for forwarding or for a dialect, or that carry content. */
    private static final List<Integer> REFUSED_IN_HEADER = List.of(
            DeliverToCompID.FIELD,
            DeliverToSubID.FIELD,
            DeliverToLocationID.FIELD,
            SecureData.FIELD,
            XmlData.FIELD,
            CstmApplVerID.FIELD);

    private RequestTags() {}

    /** Throws a {@link Problem} for the first field that is neither obeyed nor harmless, also within a group. */
    public static void refuseOthers(FieldMap header, FieldMap body, Set<Integer> obeyed) {
        for (int tag : REFUSED_IN_HEADER) {
            if (header.isSetField(tag)) {
                throw refusal(header, tag);
            }
        }
        if (!header.getOptionalString(ApplVerID.FIELD)
                .orElse(ApplVerID.FIX50SP2)
                .equals(ApplVerID.FIX50SP2)) {
            throw refusal(header, ApplVerID.FIELD);
        }
        refuseOthers(body, obeyed);
    }

    /** Does the same for a Logon. The answer does not repeat the value, which can be a password. */
    public static void refuseInLogon(FieldMap logon, Set<Integer> obeyed) {
        logon.iterator().forEachRemaining(field -> {
            if (!obeyed.contains(field.getTag()) && !HARMLESS.contains(field.getTag())) {
                throw Problem.of(
                        ErrorCode.UNKNOWN_FIELD, "Bourse does not support tag " + field.getTag() + " in a Logon");
            }
        });
    }

    private static void refuseOthers(FieldMap fields, Set<Integer> obeyed) {
        fields.iterator().forEachRemaining(field -> {
            int tag = field.getTag();
            boolean offered = field.getObject().equals(ONLY_VALUES.get(tag));
            if (!obeyed.contains(tag) && !HARMLESS.contains(tag) && !offered) {
                throw refusal(fields, tag);
            }
        });
        fields.groupKeyIterator().forEachRemaining(count -> {
            // Each order of a list is a request with an answer of its own.
            if (count != NoOrders.FIELD) {
                fields.getGroups(count).forEach(entry -> refuseOthers(entry, obeyedInGroup(count)));
            }
        });
    }

    private static Set<Integer> obeyedInGroup(int countTag) {
        return switch (countTag) {
            case NoRelatedSym.FIELD -> Set.of(Symbol.FIELD);
            case NoTradingSessions.FIELD -> Set.of(TradingSessionID.FIELD, TradingSessionSubID.FIELD);
            case NoMDEntryTypes.FIELD -> Set.of(MDEntryType.FIELD);
            default -> Set.of();
        };
    }

    /** Refuses a Symbol in a request for all instruments, because its sender may mean only that one. */
    public static void refuseSymbol(FieldMap request) {
        if (!request.getOptionalString(Symbol.FIELD).orElse(NO_SYMBOL).equals(NO_SYMBOL)) {
            throw refusal(request, Symbol.FIELD);
        }
    }

    private static Problem refusal(FieldMap fields, int tag) {
        // A field of raw data can contain the separator.
        String value = fields.getOptionalString(tag).orElse("").replace(FixBody.SEPARATOR, '|');
        String offer = ONLY_VALUES.containsKey(tag)
                ? "supports only " + ONLY_VALUES.get(tag)
                : "does not support this field here";
        return Problem.of(ErrorCode.UNKNOWN_FIELD, "Tag %s is '%.64s', but Bourse %s".formatted(tag, value, offer));
    }
}
