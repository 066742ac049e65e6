package dev.bourse.fix.order;

import dev.bourse.fix.message.FixBody;
import java.util.Iterator;
import java.util.List;
import quickfix.Field;
import quickfix.FieldMap;
import quickfix.Group;
import quickfix.field.MsgType;
import quickfix.field.NoPartyIDs;
import quickfix.field.NoPartySubIDs;
import quickfix.field.PartyID;
import quickfix.field.PartyIDSource;
import quickfix.field.PartyRole;
import quickfix.field.PartySubID;
import quickfix.field.PartySubIDType;

/**
 * The fields of a request that its reports repeat, and that the exchange does not know.
 *
 * @param accountName empty if the client has given the number
 * @param parties the whole group as the text of a message, or empty
 */
record EchoedFields(String accountName, String parties) {
    static final EchoedFields NONE = new EchoedFields("", "");

    private static final int MAX_PARTIES_LENGTH = 512;
    private static final int FIRST_USER_DEFINED = 5_000;

    static EchoedFields of(OrderFields request, int account) {
        String parties = partiesOf(request.message());
        if (parties.length() > MAX_PARTIES_LENGTH) {
            throw request.invalid("NoPartyIDs", NoPartyIDs.FIELD, "within " + MAX_PARTIES_LENGTH + " bytes in total");
        }
        String name = request.text(OrderCodes.ACCOUNT);
        return new EchoedFields(name.equals(String.valueOf(account)) ? "" : name, parties);
    }

    /** The parties of a refused request, unless they are too long. */
    static String boundedParties(FieldMap request) {
        String parties = partiesOf(request);
        return parties.length() > MAX_PARTIES_LENGTH ? "" : parties;
    }

    private static String partiesOf(FieldMap request) {
        if (!request.isSetField(NoPartyIDs.FIELD)) {
            return "";
        }
        FixBody text = new FixBody("");
        copy(request, text, NoPartyIDs.FIELD);
        for (Group party : entries(request, NoPartyIDs.FIELD)) {
            copy(party, text, PartyID.FIELD, PartyIDSource.FIELD, PartyRole.FIELD, NoPartySubIDs.FIELD);
            entries(party, NoPartySubIDs.FIELD).forEach(sub -> copy(sub, text, PartySubID.FIELD, PartySubIDType.FIELD));
        }
        return text.toString();
    }

    private static void copy(FieldMap from, FixBody to, int... tags) {
        for (int tag : tags) {
            to.put(tag, from.getOptionalString(tag).orElse(""));
        }
    }

    private static List<Group> entries(FieldMap fields, int countTag) {
        return fields.isSetField(countTag) ? fields.getGroups(countTag) : List.of();
    }

    /**
     * QuickFIX/J treats Bourse's custom tags as part of the last party if they follow it. This moves them back to the
     * message.
     */
    static void endParties(FieldMap request) {
        for (int countTag : new int[] {NoPartyIDs.FIELD, NoPartySubIDs.FIELD}) {
            List<Group> entries = entries(request, countTag);
            if (!entries.isEmpty()) {
                endParties(entries.getLast());
                moveUserDefined(entries.getLast(), request);
            }
        }
    }

    private static void moveUserDefined(FieldMap from, FieldMap to) {
        for (Iterator<Field<?>> fields = from.iterator(); fields.hasNext(); ) {
            Field<?> field = fields.next();
            if (field.getTag() >= FIRST_USER_DEFINED && !to.isSetField(field.getTag())) {
                to.setString(field.getTag(), field.getObject().toString());
                fields.remove();
            }
        }
    }

    /** A replace or a cancel keeps the fields that it omits. */
    EchoedFields with(EchoedFields later) {
        return new EchoedFields(
                later.accountName.isEmpty() ? accountName : later.accountName,
                later.parties.isEmpty() ? parties : later.parties);
    }

    /** Begins an ExecutionReport. */
    FixBody report(int account) {
        return new FixBody(MsgType.EXECUTION_REPORT)
                .putAll(parties)
                .put(OrderCodes.ACCOUNT, accountName.isEmpty() ? String.valueOf(account) : accountName);
    }
}
