package dev.bourse.state.derived;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.SymbolPattern;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Reads a formula by recursive descent. Operators need spaces around them, because symbols such as {@code BTC-USD}
 * contain the same characters.
 */
final class FormulaParser {
    private static final Pattern TOKEN = Pattern.compile("'[^']+'|[(),']|[^\\s(),']+");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    private static final Pattern PUNCTUATION = Pattern.compile("[-+/(),']?");

    /** Limits the depth of the recursion and the work for a value. Enough for a weighted basket of 500. */
    private static final int MAX_TOKENS = 2_048;

    private static final int MAX_DEPTH = 16;

    private final ArrayDeque<String> tokens = new ArrayDeque<>();
    private final Set<String> earlier;
    private int depth;

    private FormulaParser(String text, Set<String> earlier) {
        TOKEN.matcher(text).results().forEach(token -> tokens.add(token.group()));
        this.earlier = earlier;
    }

    /**
     * @param earlier the topics that the formula may name
     * @throws IllegalArgumentException with the word that is not allowed, and what is allowed in its place
     */
    static Formula parse(String text, Set<String> earlier) {
        FormulaParser parser = new FormulaParser(text, earlier);
        if (parser.tokens.size() > MAX_TOKENS) {
            throw new IllegalArgumentException(
                    "a formula must have at most " + MAX_TOKENS + " words, but has " + parser.tokens.size());
        }
        Formula formula = parser.sum();
        parser.expect("", "one of + - * / between spaces");
        return formula;
    }

    private Formula sum() {
        return chain(() -> chain(this::operand, List.of("*", "/")), List.of("+", "-"));
    }

    private Formula chain(Supplier<Formula> operand, List<String> operators) {
        Formula formula = operand.get();
        while (operators.contains(peek())) {
            formula = new Formula.Arithmetic(formula, next(), operand.get());
        }
        return formula;
    }

    private Formula operand() {
        String token = next();
        if (token.equals("(")) {
            return bracket();
        }
        if (NUMBER.matcher(token).matches()) {
            return new Formula.Constant(new BigDecimal(token));
        }
        if (peek().equals("(")) {
            return function(token);
        }
        return new Formula.LastPrice(earlier.contains(token) ? token : symbol(token));
    }

    private Formula bracket() {
        if (++depth > MAX_DEPTH) {
            throw fault("(", "at most " + MAX_DEPTH + " nested brackets");
        }
        Formula inner = sum();
        expect(")", "an operator or )");
        depth--;
        return inner;
    }

    private Formula function(String name) {
        next();
        return switch (name) {
            case "index" -> new Formula.EqualWeightIndex(patterns());
            case "rating" -> {
                String symbol = symbol(next());
                expect(",", "a comma and the peers, as in rating(ACME, TECH*)");
                yield new Formula.Rating(symbol, patterns());
            }
            default -> throw fault(name, "the function index or rating");
        };
    }

    private List<SymbolPattern> patterns() {
        List<SymbolPattern> patterns = new ArrayList<>(List.of(pattern(next())));
        while (peek().equals(",")) {
            next();
            patterns.add(pattern(next()));
        }
        expect(")", "a comma or )");
        return List.copyOf(patterns);
    }

    private static String symbol(String token) {
        SymbolPattern pattern = pattern(token);
        if (!pattern.isLiteral()) {
            throw fault(token, "one symbol, with spaces around operators");
        }
        return pattern.text();
    }

    private static SymbolPattern pattern(String token) {
        String text = token.replace("'", "");
        if (PUNCTUATION.matcher(token).matches() || !Instrument.isSymbol(text)) {
            throw fault(token, "a symbol");
        }
        if (Instrument.isDerived(text)) {
            throw fault(token, "a topic that is defined earlier, outside of a function");
        }
        return new SymbolPattern(text);
    }

    private void expect(String expected, String allowed) {
        String token = next();
        if (!token.equals(expected)) {
            throw fault(token, allowed);
        }
    }

    /** The next token, which is empty at the end. */
    private String peek() {
        return tokens.isEmpty() ? "" : tokens.element();
    }

    private String next() {
        return tokens.isEmpty() ? "" : tokens.remove();
    }

    private static IllegalArgumentException fault(String token, String allowed) {
        return new IllegalArgumentException(
                "expected " + allowed + ", but found " + (token.isEmpty() ? "the end" : "'" + token + "'"));
    }
}
