package dev.bourse.market.formula;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.formula.Expression.Attribute;
import dev.bourse.market.formula.Expression.ClassTest;
import dev.bourse.market.formula.Expression.Table;
import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.indicator.BarInput;
import dev.bourse.market.indicator.Indicator;
import dev.bourse.market.indicator.IndicatorKind;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.market.message.ComputedColumn;
import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.StateColumns.Unit;
import dev.bourse.market.message.StateLayout;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a scan: a formula in which a name is a column, with comparisons, {@code and}, {@code or}, {@code not} and
 * {@code order by}. Each part computes all rows at once. A condition is 1 or 0, and NaN if a value is unknown.
 */
final class ExpressionParser extends FormulaParser<ExpressionParser.Term> {

    private static final int MAX_WORDS = 100;
    private static final int MAX_PATTERN_LENGTH = 60;

    /** A run is never interrupted, so its patterns may cost no more than its arithmetic can. */
    private static final int MAX_STEPS_OF_PATTERNS = 100;

    private static final int STEPS_OF_COLUMN = 4;

    /** No column contains the character of a comparison, so these need no spaces. */
    private static final Pattern SCAN_WORDS =
            Pattern.compile("'[^']+'|\"[^\"]+\"|[(),'\"]|[<>=!]+|[^\\s(),'\"<>=!]+", Pattern.UNICODE_CHARACTER_CLASS);

    private static final Pattern SUFFIXED_NUMBER = Pattern.compile("(-?\\d+(?:\\.\\d+)?)([%kmb])");
    private static final Map<String, Attribute> ATTRIBUTES =
            Map.of("symbol", Attribute.SYMBOL, "currency", Attribute.CURRENCY, "sector", Attribute.SECTOR);
    private static final String LAST = "last";

    private static final List<String> COMPARISONS = List.of("<", "<=", ">", ">=", "=", "!=");
    private static final String COMPARISON = "one of < <= > >= = !=";

    /** Numbers that agree in this share of their size are equal, so that 10.03 - 10.01 is 0.02. */
    private static final double TOLERANCE = 1e-10;

    private final StateLayout layout;
    private final boolean forEngine;
    private final Map<String, Unit> columns = new LinkedHashMap<>();

    /** Every column reference so far, including repeated ones. */
    private final List<String> references = new ArrayList<>();

    private final Set<String> crossoverInputs = new LinkedHashSet<>();
    private final List<ClassTest> classes = new ArrayList<>();
    private final Map<Attribute, List<Token>> tested = new EnumMap<>(Attribute.class);
    private int steps;
    private int stepsOfPatterns;

    enum Type {
        CONDITION,
        NUMBER,
        PERCENTAGE,
        /** A number with a percent sign. */
        PERCENT_LITERAL
    }

    /** A part of a scan, and its first word. */
    record Term(Token first, Type type, Function<Table, double[]> values) {

        boolean isCondition() {
            return type == Type.CONDITION;
        }
    }

    ExpressionParser(String text, StateLayout layout, boolean forEngine) {
        super(text, SCAN_WORDS, MAX_WORDS);
        this.layout = layout;
        this.forEngine = forEngine;
        Arrays.stream(ComputedColumn.values()).forEach(column -> columns.put(column.wireName(), column.unit()));
        columns.put(Expression.AGE, Unit.NUMBER);
        new StateColumns(layout).list().forEach(column -> columns.put(column.name(), column.unit()));
    }

    Expression parse() {
        Term condition = condition(expression());
        Term rank = constant(BigDecimal.ZERO);
        boolean isOrdered = skip("order");
        if (isOrdered) {
            rejectInEngine(previous(), "no order by, because an engine classifies each instrument separately");
            expect("by", "by");
            rank = number(sum());
            if (!skip("asc") && skip("desc")) {
                rank = apply(rank, rank, Type.NUMBER, (value, same) -> -value);
            }
        }
        expect("", isOrdered ? "asc, desc or the end" : "and, or, order by or the end");
        Map<String, Unit> named = new LinkedHashMap<>();
        references.forEach(name -> named.put(name, Objects.requireNonNull(columns.get(name))));
        List<String> inputs = Stream.concat(references.stream(), crossoverInputs.stream())
                .distinct()
                .toList();
        int allSteps = steps + stepsOfPatterns + STEPS_OF_COLUMN * (inputs.size() + classes.size());
        return new Expression(condition.values(), rank.values(), named, inputs, classes, tested, allSteps);
    }

    private void rejectInEngine(Token token, String expected) {
        if (forEngine) {
            throw token.fault(expected);
        }
    }

    @Override
    protected Term expression() {
        return chain(() -> chain(this::negation, List.of("and")), List.of("or"));
    }

    private Term negation() {
        if (skip("not")) {
            return not(condition(negation()));
        }
        int firstReference = references.size();
        int stepsBefore = steps;
        Term left = chain(this::sum, COMPARISONS);
        if (!skip("crosses")) {
            return left;
        }
        Token crosses = previous();
        boolean above = skip("above");
        if (!above) {
            expect("below", "above or below");
        }
        Term beyond = combine(number(left), new Token(above ? ">" : "<", crosses.start()), sum());
        // A crossover evaluates its comparison up to three times.
        steps += 2 * (steps - stepsBefore);
        return crossover(crosses, beyond, List.copyOf(references.subList(firstReference, references.size())));
    }

    /**
     * A comparison that holds now, but did not one bar earlier. The bars are those of the shortest indicator. The last
     * price may also have crossed since the latest bar closed. All other operands are levels at their current value.
     */
    private Term crossover(Token crosses, Term beyond, List<String> operands) {
        Optional<BarSize> shortest = operands.stream()
                .flatMap(name -> BarInput.named(name).stream())
                .map(BarInput::size)
                .min(Comparator.naturalOrder());
        if (shortest.isEmpty() && !operands.contains(LAST)) {
            throw crosses.fault("< or >, because only last and indicators have an earlier value to cross from");
        }
        BarSize size = shortest.orElse(BarSize.MINUTE);
        Map<String, String> barBefore = new HashMap<>();
        operands.stream()
                .filter(name -> BarInput.named(name)
                        .filter(input -> input.size().equals(size))
                        .isPresent())
                .forEach(name -> barBefore.put(name, Indicator.PREVIOUS + name));
        Term held = beyond;
        if (operands.contains(LAST)) {
            String close = new BarIndicator(Indicator.parse("sma:1"), size).name();
            barBefore.put(LAST, Indicator.PREVIOUS + close);
            held = substitute(crosses, beyond, Map.of(LAST, close));
        }
        Term always = apply(held, substitute(crosses, beyond, barBefore), Type.CONDITION, junction(0));
        return apply(beyond, not(always), Type.CONDITION, junction(0));
    }

    private Term substitute(Token crosses, Term term, Map<String, String> replacements) {
        for (String name : new TreeSet<>(replacements.values())) {
            if (unit(name).isEmpty()) {
                throw crosses.fault("< or >, because a crossover needs " + name + ", which is not available");
            }
            crossoverInputs.add(name);
        }
        return new Term(
                term.first(),
                term.type(),
                table -> term.values()
                        .apply(new Table(
                                table.size(),
                                name -> table.columns().apply(replacements.getOrDefault(name, name)),
                                table.symbols(),
                                table.companies())));
    }

    private Term not(Term condition) {
        return apply(condition, condition, Type.CONDITION, (truth, same) -> 1 - truth);
    }

    @Override
    protected Term constant(BigDecimal number) {
        steps++;
        return new Term(previous(), previous().text().endsWith("%") ? Type.PERCENT_LITERAL : Type.NUMBER, table -> {
            double[] all = new double[table.size()];
            Arrays.fill(all, number.doubleValue());
            return all;
        });
    }

    @Override
    protected Term name(Token token) {
        String name = token.keyword();
        Matcher number = SUFFIXED_NUMBER.matcher(name);
        if (number.matches()) {
            return constant(new BigDecimal(number.group(1)).movePointRight(3 * "%kmb".indexOf(number.group(2))));
        }
        Attribute attribute = ATTRIBUTES.get(name);
        if (attribute != null) {
            return equality(value -> matching(token, attribute, List.of(value)));
        }
        if (name.equals(Expression.AGE)) {
            rejectInEngine(token, "another column, because an engine runs on each tick, when age is always 0");
        }
        Unit unit = unit(name).orElseThrow(() -> token.fault(expectedFor(name)));
        columns.put(name, unit);
        references.add(name);
        return new Term(
                token,
                unit == Unit.PERCENT ? Type.PERCENTAGE : Type.NUMBER,
                table -> table.columns().apply(name));
    }

    /** The unit of a column that the states have, or that can be computed on demand. */
    private Optional<Unit> unit(String name) {
        boolean onDemand = forEngine
                || BarInput.named(name)
                        .filter(input -> input.size().isMultipleOf(BarSize.MINUTE))
                        .isPresent();
        return columns.containsKey(name) || !onDemand
                ? Optional.ofNullable(columns.get(name))
                : new StateColumns(layout.withColumns(List.of(name))).find(name).map(StateColumns.Column::unit);
    }

    private String expectedFor(String word) {
        if (word.length() < 2) {
            return "a number or a column such as change";
        }
        if (word.matches("-?[\\d.]+[%xXkKmM]?")) {
            return "a number such as 0.5, 2% or 5M";
        }
        if (BarInput.named(word).orElse(null) instanceof BarIndicator indicator) {
            return "an indicator on bars of whole minutes or longer, unless state.indicators includes " + indicator;
        }
        if (word.matches(".+[-+*/].*|[-+*/].+")) {
            return "a number or a column, with spaces around + - * /";
        }
        if (word.equals("price") || word.equals("close")) {
            return "a number or a column such as last";
        }
        for (IndicatorKind kind : IndicatorKind.values()) {
            if (word.matches(kind.wireName() + "([^a-z].*)?")) {
                return "an indicator with all parameters (up to 1000) and a bar size, such as "
                        + new BarIndicator(Indicator.parse(kind.wireName()), BarSize.DAY).name()
                        + " (write 2.5 as 2p5, and 60m as 1h)";
            }
        }
        String similar = columns.keySet().stream()
                .max(Comparator.comparingInt(name -> likeness(name, word)))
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
        if (name.keyword().equals("abs")) {
            Term inner = number(bracket(name));
            return apply(inner, inner, inner.type(), (value, same) -> Math.abs(value));
        }
        if (name.keyword().equals("class")) {
            return engineClass(name);
        }
        Attribute attribute = ATTRIBUTES.get(name.keyword());
        if (attribute == null) {
            throw name.fault("the function abs, class, currency, sector or symbol, or a column such as rsi_14_1d");
        }
        List<Token> values = new ArrayList<>();
        do {
            values.add(string());
        } while (skip(","));
        expect(")", "a comma or ), and quotes around a name with spaces");
        return matching(name, attribute, values);
    }

    private Term engineClass(Token name) {
        rejectInEngine(
                name, "no reference to an engine's class, because engines run in parallel and a replay would differ");
        Token engine = string();
        expect(")", ")");
        return equality(value -> {
            ClassTest test = new ClassTest(engine, value);
            classes.add(test);
            return new Term(name, Type.CONDITION, table -> table.columns().apply(test.column()));
        });
    }

    /** Reads {@code = value} or {@code != value}. */
    private Term equality(Function<Token, Term> test) {
        if (skip("!=")) {
            return not(test.apply(string()));
        }
        expect("=", "= or !=");
        return test.apply(string());
    }

    private Token string() {
        Token token = next();
        if (token.text().matches("[(),'\"<>=!]*") || token.keyword().length() > MAX_PATTERN_LENGTH) {
            throw token.fault("a symbol or a name of up to " + MAX_PATTERN_LENGTH + " characters");
        }
        return token;
    }

    static String unquoted(Token token) {
        String text = token.text();
        return text.startsWith("'") || text.startsWith("\"") ? text.substring(1, text.length() - 1) : text;
    }

    private Term matching(Token name, Attribute attribute, List<Token> values) {
        for (Token value : values) {
            if (Instrument.isDerived(unquoted(value))) {
                throw value.fault("a symbol that is not a derived topic");
            }
            boolean cheap = attribute == Attribute.SECTOR || new SymbolPattern(unquoted(value)).isLiteral();
            stepsOfPatterns += cheap ? 5 : 3 * unquoted(value).length();
        }
        if (stepsOfPatterns > MAX_STEPS_OF_PATTERNS) {
            throw name.fault("at most 20 symbols or 33 characters of patterns in a scan");
        }
        tested.computeIfAbsent(attribute, first -> new ArrayList<>()).addAll(values);
        return new Term(name, Type.CONDITION, table -> {
            String[] actual = new String[table.size()];
            Arrays.setAll(actual, row -> attribute.of(table.symbols().apply(row), table.companies()));
            double[] all = new double[table.size()];
            for (Token value : values) {
                Predicate<String> matcher = attribute.matcher(value);
                Arrays.setAll(all, row -> matcher.test(actual[row]) ? 1 : all[row]);
            }
            return all;
        });
    }

    @Override
    protected Term combine(Term left, Token operator, Term right) {
        String sign = operator.keyword();
        if (sign.equals("and") || sign.equals("or")) {
            if (!left.isCondition()) {
                throw operator.fault(COMPARISON);
            }
            return apply(left, condition(right), Type.CONDITION, junction(sign.equals("or") ? 1 : 0));
        }
        if (left.isCondition()) {
            throw operator.fault("'and' or 'or' after a condition");
        }
        return apply(
                left,
                number(right),
                resultType(left, sign, right),
                switch (sign) {
                    case "+" -> (a, b) -> a + b;
                    case "-" -> (a, b) -> a - b;
                    case "*" -> (a, b) -> a * b;
                    case "/" -> (a, b) -> b == 0 ? Double.NaN : a / b;
                    default -> comparison(sign);
                });
    }

    /** 2% is the number 2, so {@code last > previous_close + 2%} would not mean what it says. */
    private static Type resultType(Term left, String sign, Term right) {
        boolean hasPercentage = left.type() == Type.PERCENTAGE || right.type() == Type.PERCENTAGE;
        for (Term operand : List.of(left, right)) {
            if (operand.type() == Type.PERCENT_LITERAL && (!hasPercentage || sign.equals("*") || sign.equals("/"))) {
                throw operand.first()
                        .fault("a factor such as 1.02, because % can only be compared with a percentage"
                                + " such as change");
            }
        }
        if (COMPARISONS.contains(sign)) {
            return Type.CONDITION;
        }
        return hasPercentage && !(sign.equals("/") && right.type() == Type.PERCENTAGE) ? Type.PERCENTAGE : Type.NUMBER;
    }

    /** {@code or} for 1 and {@code and} for 0. That value decides even if the other operand is unknown. */
    private static DoubleBinaryOperator junction(double decisive) {
        return (a, b) -> a == decisive || b == decisive ? decisive : Math.min(a, b);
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
    private Term apply(Term left, Term right, Type type, DoubleBinaryOperator operation) {
        steps++;
        return new Term(left.first(), type, table -> {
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
            throw term.first().fault("a number instead of a condition");
        }
        return term;
    }
}
