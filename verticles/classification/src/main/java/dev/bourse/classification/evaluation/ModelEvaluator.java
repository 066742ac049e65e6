package dev.bourse.classification.evaluation;

import dev.bourse.classification.engine.StateView;
import dev.bourse.classification.model.Model;
import dev.bourse.classification.model.ModelRows;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.indicator.BarInput;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalReason;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Evaluates batches with a model. The names of its inputs are those of the states' columns. */
public final class ModelEvaluator implements BatchEngine {
    /** The maximum number of inputs that a signal lists. */
    private static final int MAX_INPUTS = 16;

    /** The prefix of the model property that holds the reason for a class. */
    private static final String REASON = "reason.";

    private final String id;
    private final Model model;
    private final Supplier<Universe> instruments;
    private final TradingCalendar calendar;
    private final List<ModelInput> inputs;
    private final List<String> market;
    private final List<String> reasons;

    /**
     * @param id the engine's id
     * @param instruments returns the current instruments
     * @throws IllegalArgumentException if the model has an unknown normal class, or a reason that does not fit
     */
    public ModelEvaluator(String id, Model model, Supplier<Universe> instruments, TradingCalendar calendar) {
        this.id = id;
        this.model = model;
        this.instruments = instruments;
        this.calendar = calendar;
        this.inputs = model.inputs().stream().map(ModelInput::of).toList();
        this.market = inputs.stream()
                .map(ModelInput::symbol)
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        if (!restingClass().isEmpty() && !classes().contains(restingClass())) {
            throw new IllegalArgumentException("the property 'resting' must be one of " + String.join(", ", classes())
                    + ", but is '" + restingClass() + "'");
        }
        model.properties().forEach((property, text) -> {
            if (property.startsWith(REASON)) {
                checkReason(property.substring(REASON.length()), text);
            }
        });
        this.reasons = classes().stream()
                .map(name -> model.properties().getOrDefault(REASON + name, ""))
                .toList();
    }

    private void checkReason(String signalClass, String template) {
        String reason = "the reason of '" + signalClass + "' ";
        if (!classes().contains(signalClass)) {
            throw new IllegalArgumentException(
                    reason + "belongs to no class, expected one of " + String.join(", ", classes()));
        }
        if (template.length() > SignalReason.MAX_TEMPLATE) {
            throw new IllegalArgumentException(reason + "must have at most " + SignalReason.MAX_TEMPLATE
                    + " characters, but has " + template.length());
        }
        List<String> named = IntStream.range(0, inputs.size())
                .filter(input -> !inputs.get(input).isWindow())
                .limit(MAX_INPUTS)
                .mapToObj(model.inputs()::get)
                .toList();
        for (String input : SignalReason.inputsOf(template)) {
            if (!named.contains(input)) {
                throw new IllegalArgumentException(
                        reason + "names {" + input + "}, expected one of " + String.join(", ", named));
            }
        }
    }

    @Override
    public String version() {
        return model.properties().getOrDefault("version", "1");
    }

    @Override
    public List<String> classes() {
        return model.classes();
    }

    @Override
    public String restingClass() {
        return model.properties().getOrDefault("resting", "");
    }

    @Override
    public List<String> market() {
        return market;
    }

    @Override
    public List<String> columns() {
        return inputs.stream().map(ModelInput::column).toList();
    }

    @Override
    public List<BarInput> barInputs(StateLayout layout) {
        return inputs.stream()
                .flatMap(input -> input.request(layout).stream())
                .distinct()
                .toList();
    }

    /** @throws IllegalArgumentException if states with this layout lack an input of the model */
    public void require(StateLayout layout) {
        bind(layout, List.of());
        if (!model.readsBars() && inputs.stream().anyMatch(ModelInput::isWindow)) {
            throw new IllegalArgumentException(
                    "the inputs " + model.inputs() + " are not allowed, only a program in Python can read bars");
        }
        int requested = barInputs(layout).size();
        if (requested > BarInput.MAX_REQUESTED) {
            throw new IllegalArgumentException("the inputs must name at most " + BarInput.MAX_REQUESTED
                    + " indicators and windows of bars, but name " + requested);
        }
    }

    private List<ModelInput.Bound> bind(StateLayout layout, List<BarInput> requested) {
        return inputs.stream()
                .map(input -> input.bind(layout, requested, market))
                .toList();
    }

    @Override
    public List<Signal> evaluate(EvaluationRequest request) {
        StateBatch states = request.batch();
        int rows = states.size() - request.market();
        if (rows == 0) {
            require(states.layout());
            return List.of();
        }
        List<ModelInput.Bound> bound = bind(states.layout(), states.bars().inputs());
        Rows read = new Rows(request, bound, instruments.get(), new MarketPhase(calendar));
        int[] classes = new int[rows];
        long[] strengths = new long[rows];
        model.classify(read, classes, strengths);
        ChangedClasses changes = new ChangedClasses();
        List<Signal> signals = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            if (classes[row] != Model.NO_CLASS
                    && changes.isChange(states.instrument(request.market() + row), classes[row])) {
                signals.add(read.signal(row, classes[row], strengths[row]));
            }
        }
        return signals;
    }

    @Override
    public void close() {
        model.close();
    }

    /** Reads the inputs of each row. */
    private final class Rows implements ModelRows {
        private final StateBatch states;
        private final int first;
        private final List<ModelInput.Bound> bound;
        private final Universe universe;
        private final MarketPhase phase;
        private final StateView[] others;
        private final StateView view = new StateView();
        private final long[] buffer;
        private int shownRow;
        private @Nullable Instrument shown;

        Rows(EvaluationRequest request, List<ModelInput.Bound> bound, Universe universe, MarketPhase phase) {
            this.states = request.batch();
            this.first = request.market();
            this.bound = bound;
            this.universe = universe;
            this.phase = phase;
            this.others = request.views();
            this.buffer = new long[states.layout().stride()];
        }

        @Override
        public int size() {
            return states.size() - first;
        }

        @Override
        public String symbol(int row) {
            return show(row).symbol();
        }

        @Override
        public long value(int row, int input) {
            show(row);
            ModelInput.Bound column = bound.get(input);
            return switch (column.place()) {
                case RECORD -> column.value(view, others);
                case PHASE -> phase.at(view.value(StateField.TIME)).ordinal();
                case WINDOW -> StateField.ABSENT;
                case LINE -> {
                    long[] lines = states.bars().of(first + row, column.requested());
                    yield lines.length == 0 ? StateField.ABSENT : lines[column.column()];
                }
            };
        }

        @Override
        public long[] bars(int row, int input) {
            ModelInput.Bound column = bound.get(input);
            return states.bars().of(first + row, column.place() == ModelInput.Place.WINDOW ? column.requested() : -1);
        }

        @Override
        public int decimals(int row, int input) {
            return bound.get(input).decimals(show(row), view, others, market, universe);
        }

        Signal signal(int row, int classIndex, long strength) {
            String signalClass = classes().get(classIndex);
            Instrument instrument = show(row);
            return new Signal(
                    instrument.id(),
                    instrument.symbol(),
                    new Signal.Source(id, version()),
                    signalClass,
                    strength,
                    new Signal.Cause(view.value(StateField.SEQUENCE), view.value(StateField.TIME)),
                    IntStream.range(0, bound.size())
                            .filter(input -> bound.get(input).place() != ModelInput.Place.WINDOW)
                            .limit(MAX_INPUTS)
                            .mapToObj(input ->
                                    new Signal.Input(bound.get(input).name(), value(row, input), decimals(row, input)))
                            .toList(),
                    signalClass.equals(restingClass()),
                    reasons.get(classIndex));
        }

        private Instrument show(int row) {
            if (shown == null || row != shownRow) {
                view.show(states, first + row, buffer);
                shown = RuleEvaluator.instrument(universe, states.instrument(first + row));
                shownRow = row;
            }
            return shown;
        }
    }
}
