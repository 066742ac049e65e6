package dev.bourse.state.derived;

import dev.bourse.market.formula.FormulaParser;
import dev.bourse.market.instrument.SymbolPattern;
import java.math.BigDecimal;
import java.util.Set;

/** Reads the formula of a derived topic, in which a name is a symbol and stands for its last price. */
final class TopicParser extends FormulaParser<Formula> {

    /** Enough for a weighted basket of 500. */
    private static final int MAX_WORDS = 2_048;

    private final Set<String> earlier;

    private TopicParser(String text, Set<String> earlier) {
        super(text, WORDS, MAX_WORDS);
        this.earlier = earlier;
    }

    /**
     * @param earlier the topics that the formula may name
     * @throws IllegalArgumentException with the word that is not allowed, and what is allowed in its place
     */
    static Formula parse(String text, Set<String> earlier) {
        TopicParser parser = new TopicParser(text, earlier);
        Formula formula = parser.sum();
        parser.expect("", "one of + - * / surrounded by spaces");
        return formula;
    }

    @Override
    protected Formula constant(BigDecimal number) {
        return new Formula.Constant(number);
    }

    @Override
    protected Formula name(Token name) {
        return new Formula.LastPrice(earlier.contains(name.text()) ? name.text() : symbol(name));
    }

    @Override
    protected Formula function(Token name) {
        return switch (name.text()) {
            case "index" -> new Formula.EqualWeightIndex(patterns());
            case "rating" -> {
                String symbol = symbol(next());
                expect(",", "a comma and the peers, as in rating(ACME, TECH*)");
                yield new Formula.Rating(symbol, patterns());
            }
            default -> throw name.fault("the function index or rating");
        };
    }

    @Override
    protected Formula combine(Formula left, Token operator, Formula right) {
        return new Formula.Arithmetic(left, operator.text(), right);
    }

    private static String symbol(Token token) {
        SymbolPattern pattern = pattern(token);
        if (!pattern.isLiteral()) {
            throw token.fault("one symbol, with spaces around operators");
        }
        return pattern.text();
    }
}
