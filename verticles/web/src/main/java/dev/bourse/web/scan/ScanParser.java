package dev.bourse.web.scan;

import dev.bourse.market.formula.FormulaParser;
import dev.bourse.market.instrument.SymbolPattern;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads a scan: a formula in which a name is a column, with comparisons, {@code and}, {@code or}, {@code not} and
 * {@code order by}. Each part computes all rows at once. A condition is 1 or 0, and NaN if a value is unknown.
 */
final class ScanParser extends FormulaParser<ScanParser.Term> {

    private static final int MAX_WORDS = 100;
    private static final int MAX_SHOWN = 6;

    /** A run is never interrupted, so its patterns may cost no more than its arithmetic can. */
    private static final int MAX_STEPS_OF_PATTERNS = 100;

    private static final int STEPS_OF_COLUMN = 4;

    /** No column contains the character of a comparison, so these need no spaces. */
    private static final Pattern SCAN_WORDS =
            Pattern.compile("'[^']+'|[(),']|[<>=!]+|[^\\s(),'<>=!]+", Pattern.UNICODE_CHARACTER_CLASS);

    private static final List<String> COMPARISONS = List.of("<", "<=", ">", ">=", "=", "!=");
    private static final String COMPARISON = "one of < <= > >= = !=";

    /** Numbers that agree in this share of their size are equal, so that 10.03 - 10.01 is 0.02. */
    private static final double TOLERANCE = 1e-10;

    private final Map<String, ScanColumn> columns;
    private final Set<String> named = new LinkedHashSet<>();
    private int steps;
    private int stepsOfPatterns;

    /** A part of a scan, and its first word. */
    record Term(Token first, boolean isCondition, Function<ScanTable, double[]> values) {}

    /**
     * A scan that can run.
     *
     * @param rank the lowest comes first
     * @param shown the last price, the change, and the columns that the scan names or else the volume
     * @param steps the work for one instrument, at most, where a step is one arithmetic operation
     */
    record Plan(Term condition, Term rank, List<ScanColumn> shown, int steps) {}

    private ScanParser(String text, Map<String, ScanColumn> columns) {
        super(text, SCAN_WORDS, MAX_WORDS);
        this.columns = columns;
    }

    /** @throws dev.bourse.market.formula.FormulaException with the place of the first error */
    static Plan parse(String text, Map<String, ScanColumn> columns, String volumeColumn) {
        return new ScanParser(text, columns).plan(volumeColumn);
    }

    private Plan plan(String volumeColumn) {
        Term condition = condition(expression());
        Term rank = constant(BigDecimal.ZERO);
        boolean isOrdered = skip("order");
        if (isOrdered) {
            expect("by", "by");
            rank = number(sum());
            if (!skip("asc") && skip("desc")) {
                rank = apply(rank, rank, false, (value, same) -> -value);
            }
        }
        boolean hasCapitals = !peek().text().equals(peek().text().toLowerCase(Locale.ROOT));
        String allowed = isOrdered ? "asc, desc or the end" : "and, or, order by or the end";
        expect("", hasCapitals ? allowed + ", in small letters" : allowed);
        return new Plan(condition, rank, shown(volumeColumn), steps + stepsOfPatterns + STEPS_OF_COLUMN * named.size());
    }

    private List<ScanColumn> shown(String volumeColumn) {
        Set<String> names = new LinkedHashSet<>(List.of("last", "change"));
        names.addAll(named);
        names.remove("age");
        if (names.size() == 2) {
            names.add(volumeColumn);
        }
        return names.stream()
                .limit(MAX_SHOWN)
                .map(name -> Objects.requireNonNull(columns.get(name)))
                .toList();
    }

    @Override
    protected Term expression() {
        return chain(() -> chain(this::negation, List.of("and")), List.of("or"));
    }

    private Term negation() {
        if (skip("not")) {
            Term negated = condition(negation());
            return apply(negated, negated, true, (truth, same) -> 1 - truth);
        }
        return chain(this::sum, COMPARISONS);
    }

    @Override
    protected Term constant(BigDecimal number) {
        steps++;
        return new Term(previous(), false, table -> {
            double[] all = new double[table.size()];
            Arrays.fill(all, number.doubleValue());
            return all;
        });
    }

    @Override
    protected Term name(Token name) {
        ScanColumn column = columns.get(name.text());
        if (column == null) {
            throw name.fault(expectedFor(name.text()));
        }
        named.add(column.name());
        return new Term(name, false, table -> table.values(column));
    }

    private String expectedFor(String word) {
        if (word.length() < 2) {
            return "a number or a column such as change";
        }
        if (word.matches("-?[\\d.]+[%xXkKmM]?")) {
            return "a plain number such as 2 or 0.5";
        }
        if (word.matches(".+[-+*/].*|[-+*/].+")) {
            return "a number or a column, with spaces around + - * /";
        }
        if (word.equalsIgnoreCase("price")) {
            return "a number or a column such as last";
        }
        String similar = columns.keySet().stream()
                .max(Comparator.comparingInt(name -> likeness(name, word.toLowerCase(Locale.ROOT))))
                .orElseThrow();
        return "a number or a column such as " + similar;
    }

    /** Counts the pairs of letters of a word that a name contains. A name of the same length or start gets more. */
    private static int likeness(String name, String word) {
        int pairs = 0;
        for (int at = 2; at <= Math.min(word.length(), 32); at++) {
            pairs += name.contains(word.substring(at - 2, at)) ? 2 : 0;
        }
        return pairs + (name.length() == word.length() ? 1 : 0) + (name.charAt(0) == word.charAt(0) ? 1 : 0);
    }

    @Override
    protected Term function(Token name) {
        if (name.text().equals("abs")) {
            Term inner = number(bracket(name));
            return apply(inner, inner, false, (value, same) -> Math.abs(value));
        }
        boolean isCurrency = name.text().equals("currency");
        if (!isCurrency && !name.text().equals("symbol")) {
            throw name.fault("the function abs, currency or symbol");
        }
        List<SymbolPattern> patterns = patterns();
        for (SymbolPattern pattern : patterns) {
            stepsOfPatterns += pattern.isLiteral() ? 5 : 3 * pattern.text().length();
        }
        if (stepsOfPatterns > MAX_STEPS_OF_PATTERNS) {
            throw name.fault("at most 20 symbols or 33 characters of patterns in a scan");
        }
        return new Term(name, true, table -> {
            double[] all = new double[table.size()];
            for (SymbolPattern pattern : patterns) {
                Arrays.setAll(
                        all,
                        row -> pattern.matches(isCurrency ? table.currency(row) : table.symbol(row)) ? 1 : all[row]);
            }
            return all;
        });
    }

    @Override
    protected Term combine(Term left, Token operator, Term right) {
        String sign = operator.text();
        if (sign.equals("and") || sign.equals("or")) {
            if (!left.isCondition()) {
                throw operator.fault(COMPARISON);
            }
            double decisive = sign.equals("or") ? 1 : 0;
            return apply(
                    left, condition(right), true, (a, b) -> a == decisive || b == decisive ? decisive : Math.min(a, b));
        }
        if (left.isCondition()) {
            throw operator.fault("and or or after a condition");
        }
        return apply(
                left,
                number(right),
                COMPARISONS.contains(sign),
                switch (sign) {
                    case "+" -> (a, b) -> a + b;
                    case "-" -> (a, b) -> a - b;
                    case "*" -> (a, b) -> a * b;
                    case "/" -> (a, b) -> b == 0 ? Double.NaN : a / b;
                    default -> comparison(sign);
                });
    }

    private static DoubleBinaryOperator comparison(String sign) {
        double ifLess = sign.contains("<") || sign.equals("!=") ? 1 : 0;
        double ifMore = sign.contains(">") || sign.equals("!=") ? 1 : 0;
        double ifEqual = sign.contains("=") && !sign.equals("!=") ? 1 : 0;
        return (a, b) -> {
            double difference = a - b;
            if (!Double.isFinite(difference)) {
                return Double.NaN;
            }
            return Math.abs(difference) <= TOLERANCE * Math.abs(b) ? ifEqual : difference < 0 ? ifLess : ifMore;
        };
    }

    /** For an operation with one operand, both terms are the same. */
    @SuppressWarnings("ReferenceEquality")
    private Term apply(Term left, Term right, boolean isCondition, DoubleBinaryOperator operation) {
        steps++;
        return new Term(left.first(), isCondition, table -> {
            double[] first = left.values().apply(table);
            double[] second = right == left ? first : right.values().apply(table);
            double[] all = new double[first.length];
            for (int row = 0; row < all.length; row++) {
                all[row] = operation.applyAsDouble(first[row], second[row]);
            }
            return all;
        });
    }

    /** Call it right after the term was read, because the error is that no comparison follows. */
    private Term condition(Term term) {
        if (!term.isCondition()) {
            throw peek().fault(COMPARISON);
        }
        return term;
    }

    private static Term number(Term term) {
        if (term.isCondition()) {
            throw term.first().fault("a number and not a condition");
        }
        return term;
    }
}
