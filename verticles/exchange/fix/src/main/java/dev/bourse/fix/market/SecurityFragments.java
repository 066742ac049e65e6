package dev.bourse.fix.market;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.book.TickSizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.Currency;
import quickfix.field.InstrAttribType;
import quickfix.field.InstrAttribValue;
import quickfix.field.LastFragment;
import quickfix.field.MinPriceIncrement;
import quickfix.field.NoInstrAttrib;
import quickfix.field.NoRelatedSym;
import quickfix.field.NoTickRules;
import quickfix.field.RoundLot;
import quickfix.field.SecurityRequestResult;
import quickfix.field.StartTickPriceRange;
import quickfix.field.Symbol;
import quickfix.field.TickIncrement;
import quickfix.field.TotNoRelatedSym;

/** Writes instruments as the fragments of a SecurityList. */
final class SecurityFragments {
    private static final int FRAGMENT = 100;
    private static final int[] ORDER_44 = {Symbol.FIELD, NoInstrAttrib.FIELD, Currency.FIELD, RoundLot.FIELD};
    private static final int[] ORDER_50 = {
        Symbol.FIELD, MinPriceIncrement.FIELD, NoTickRules.FIELD, RoundLot.FIELD, Currency.FIELD
    };
    private static final int[] TICK_RULE = {StartTickPriceRange.FIELD, TickIncrement.FIELD};
    private static final int TEXT_ATTRIBUTE = 99;

    private SecurityFragments() {}

    /** One stream for each fragment, so that a long list waits for a slow client. */
    static List<MarketStream> of(String requestId, List<InstrumentDefinition> instruments, boolean fix50) {
        List<MarketStream> fragments = new ArrayList<>();
        for (int from = 0; from < instruments.size(); from += FRAGMENT) {
            int to = Math.min(instruments.size(), from + FRAGMENT);
            List<InstrumentDefinition> part = instruments.subList(from, to);
            fragments.add(market -> {
                Message list = MarketRequestType.SECURITY_LIST.answer(requestId);
                list.setInt(SecurityRequestResult.FIELD, SecurityRequestResult.VALID_REQUEST);
                list.setInt(TotNoRelatedSym.FIELD, instruments.size());
                list.setBoolean(LastFragment.FIELD, to == instruments.size());
                part.forEach(instrument -> list.addGroupRef(entry(instrument, fix50)));
                return Optional.of(list);
            });
        }
        return fragments;
    }

    private static Group entry(InstrumentDefinition instrument, boolean fix50) {
        Group entry = new Group(NoRelatedSym.FIELD, Symbol.FIELD, fix50 ? ORDER_50 : ORDER_44);
        entry.setString(Symbol.FIELD, instrument.symbol());
        entry.setString(Currency.FIELD, instrument.quote().symbol());
        entry.setString(RoundLot.FIELD, instrument.quantity(1));
        TickSizes sizes = instrument.tickSizes();
        List<Map<String, Object>> ranges = sizes.hasRanges() ? sizes.table() : List.of();
        if (fix50) {
            entry.setString(MinPriceIncrement.FIELD, sizes.smallest().toPlainString());
            ranges.forEach(range -> entry.addGroupRef(tickRule(range)));
        } else {
            // FIX 4.4 has no field for tick sizes.
            entry.addGroupRef(attribute(sizes.smallest().toPlainString()));
            ranges.forEach(range -> entry.addGroupRef(attribute(range.get("tickSize") + " from " + range.get("from"))));
        }
        return entry;
    }

    private static Group tickRule(Map<String, Object> range) {
        Group rule = new Group(NoTickRules.FIELD, StartTickPriceRange.FIELD, TICK_RULE);
        rule.setString(StartTickPriceRange.FIELD, String.valueOf(range.get("from")));
        rule.setString(TickIncrement.FIELD, String.valueOf(range.get("tickSize")));
        return rule;
    }

    private static Group attribute(String text) {
        Group attribute = new Group(NoInstrAttrib.FIELD, InstrAttribType.FIELD);
        attribute.setInt(InstrAttribType.FIELD, TEXT_ATTRIBUTE);
        attribute.setString(InstrAttribValue.FIELD, text);
        return attribute;
    }
}
