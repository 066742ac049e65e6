package dev.bourse.market.formula;

import dev.bourse.market.formula.FormulaParser.Token;
import dev.bourse.market.instrument.CompanyIndex;
import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.market.message.StateColumns.Unit;
import dev.bourse.market.message.StateLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * A parsed scan, such as {@code rsi_14_1d < 30 and turnover > 5M}. The scanner evaluates it on the whole market, and an
 * engine on a batch of states. Immutable.
 *
 * @param condition for each row, 1 if it matches, 0 if not, and NaN if that depends on an unknown value
 * @param rank for each row, the sort key of {@code order by}, lowest first
 * @param columns the columns that the text names, in its order
 * @param inputs those columns, then the ones that crossovers need
 * @param classes the tests of engine classes
 * @param patterns the patterns that each attribute is tested against
 * @param steps the maximum work for one row, where a step is one arithmetic operation
 */
public record Expression(
        Function<Table, double[]> condition,
        Function<Table, double[]> rank,
        Map<String, Unit> columns,
        List<String> inputs,
        List<ClassTest> classes,
        Map<Attribute, List<Token>> patterns,
        int steps) {

    /** The maximum length of the text. */
    public static final int MAX_LENGTH = 500;

    /** The column with the seconds since an instrument's latest tick. */
    public static final String AGE = "age";

    /** A string property of an instrument. */
    public enum Attribute {
        SYMBOL,
        CURRENCY,
        SECTOR;

        String of(List<String> symbols, CompanyIndex companies) {
            return switch (this) {
                case SYMBOL -> symbols.getLast();
                case CURRENCY -> companies.currency(symbols);
                case SECTOR -> companies.sector(symbols);
            };
        }

        /** Tests values against a pattern, which may be quoted. Only sectors are case-insensitive. */
        Predicate<String> matcher(Token pattern) {
            String text = ExpressionParser.unquoted(pattern);
            if (this != SECTOR) {
                return new SymbolPattern(text)::matches;
            }
            SymbolPattern lowerCase = new SymbolPattern(text.toLowerCase(Locale.ROOT));
            Map<String, Boolean> seen = new HashMap<>();
            return sector -> seen.computeIfAbsent(sector, first -> lowerCase.matches(sector.toLowerCase(Locale.ROOT)));
        }
    }

    /** {@code class(engine) = signalClass}. */
    public record ClassTest(Token engine, Token signalClass) {

        public String engineId() {
            return ExpressionParser.unquoted(engine);
        }

        public String className() {
            return ExpressionParser.unquoted(signalClass);
        }

        /** The {@link Table} column that is 1 for instruments in the class, and otherwise 0. */
        public String column() {
            return "class(" + engineId() + ") = " + className();
        }
    }

    /**
     * The rows that an expression is evaluated on.
     *
     * @param columns the values of a column by name, with NaN for unknown ones. The arrays are not modified
     * @param symbols the current and former symbols of a row's instrument, oldest first
     */
    public record Table(
            int size, Function<String, double[]> columns, IntFunction<List<String>> symbols, CompanyIndex companies) {}

    /**
     * Parses a scan over states with this layout.
     *
     * @throws FormulaException with the position of the first error
     */
    public static Expression forScanner(String text, StateLayout layout) {
        return new ExpressionParser(text, layout, false).parse();
    }

    /**
     * Parses a scan that must depend on one state only.
     *
     * @throws FormulaException with the position of the first error, or of the part that an engine cannot evaluate
     */
    public static Expression forEngine(String text) {
        return new ExpressionParser(text, new StateLayout(List.of()), true).parse();
    }

    /** @throws FormulaException if the expression names a sector that no company has */
    public void requireSectors(CompanyIndex companies) {
        for (Token sector : patterns.getOrDefault(Attribute.SECTOR, List.of())) {
            List<String> known = companies.sectors();
            if (known.stream().noneMatch(Attribute.SECTOR.matcher(sector))) {
                throw sector.fault(
                        known.isEmpty()
                                ? "a sector from the universe file (data.universe), which defines none"
                                : "one of the sectors " + String.join(", ", known));
            }
        }
    }
}
