package dev.bourse.sandbox.fault;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** The faults for one client. They are independent of each other, so any subset of a script is also valid. */
public record FaultScript(List<Fault> faults) {
    /** A venue on which nothing goes wrong. */
    public static final FaultScript NONE = new FaultScript(List.of());

    private static final int MAX_FAULTS = 1_000;
    private static final int MIN_SEEDED = 3;
    private static final int MAX_SEEDED = 6;

    public FaultScript {
        faults = List.copyOf(faults);
    }

    /**
     * Reads a document that has either the field {@code seed} or the field {@code script}, for a sandbox whose program
     * is not in the hands of the crash test.
     *
     * @throws Problem with the first field that is wrong
     */
    public static FaultScript of(Map<?, ?> fields) {
        if (fields.size() == 1 && fields.get("script") instanceof List<?> items) {
            return read(items).withoutCrashTest();
        }
        if (fields.size() == 1 && fields.containsKey("seed")) {
            try {
                return ofSeed(Long.parseLong(String.valueOf(fields.get("seed"))));
            } catch (NumberFormatException malformed) {
                throw new ScriptItem("faults", fields)
                        .invalid("seed", "an integer")
                        .field("seed");
            }
        }
        throw Problem.of(
                        ErrorCode.INVALID_FIELD,
                        "faults must have either seed with a number or script with a list, but have the fields "
                                + fields.keySet())
                .field("script");
    }

    private FaultScript withoutCrashTest() {
        for (int i = 0; i < faults.size(); i++) {
            FaultKind kind = faults.get(i).kind();
            if (kind.needsCrashTest()) {
                String field = "script[" + i + "].fault";
                throw Problem.of(
                                ErrorCode.INVALID_FIELD,
                                field + " must not affect the bot's process or clock, but is '" + kind.wireName()
                                        + "', which requires bourse crashtest --faults")
                        .field(field);
            }
        }
        return this;
    }

    /**
     * Reads a list of maps, as a parser of JSON or YAML gives it.
     *
     * @throws Problem with the first field that is wrong
     */
    public static FaultScript read(List<?> items) {
        if (items.size() > MAX_FAULTS) {
            throw Problem.of(
                            ErrorCode.INVALID_FIELD,
                            "script must have at most " + MAX_FAULTS + " faults, but has " + items.size())
                    .field("script");
        }
        List<Fault> faults = new ArrayList<>();
        for (Object item : items) {
            String path = "script[" + faults.size() + "]";
            if (!(item instanceof Map<?, ?> fields)) {
                throw Problem.of(
                                ErrorCode.INVALID_FIELD,
                                path + " must be an object with the field fault, but is '" + item + "'")
                        .field(path);
            }
            faults.add(Fault.read(new ScriptItem(path, fields)));
        }
        return new FaultScript(faults);
    }

    /** The form that {@link #read} takes. */
    public List<Map<String, Object>> write() {
        return faults.stream().map(Fault::write).toList();
    }

    /**
     * A few faults of different kinds. They come early and are short, so that a program that runs for seconds meets
     * them and can recover.
     */
    public static FaultScript ofSeed(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<FaultKind> kinds = new ArrayList<>(seeded());
        seeded().stream().filter(kind -> kind.spec().seededTwice).forEach(kinds::add);
        List<Map<String, Object>> items = new ArrayList<>();
        for (int left = random.nextInt(MIN_SEEDED, MAX_SEEDED + 1); left > 0; left--) {
            FaultKind kind = oneOf(kinds, random);
            kinds.removeIf(kind::equals);
            items.add(draw(kind, random));
        }
        return read(items);
    }

    /** The faults that pass within a moment, and leave account and program as they are. */
    static List<FaultKind> seeded() {
        return FaultKind.all().stream()
                .filter(kind -> kind.spec().seedSlot > 0)
                .sorted(Comparator.comparingInt(kind -> kind.spec().seedSlot))
                .toList();
    }

    private static Map<String, Object> draw(FaultKind kind, SplittableRandom random) {
        // The trigger REQUEST would hit a program while it starts, when nothing is at stake.
        List<FaultTrigger> triggers = kind.triggers().stream()
                .filter(on -> on != FaultTrigger.REQUEST)
                .toList();
        FaultTrigger on = random.nextBoolean() ? triggers.getFirst() : oneOf(triggers, random);
        int nth = on == FaultTrigger.UPDATE || on == FaultTrigger.BOOK
                ? random.nextInt(2, 12)
                : oneOf(List.of(1, 1, 1, 1, 2, 2, 2, 3, 3, 5), random);
        Map<String, Object> item = new HashMap<>(Map.of("fault", kind.wireName(), "on", on.wireName(), "nth", nth));
        if (kind.spec().defaults.containsKey("percent")) {
            item.put(
                    "percent",
                    oneOf(kind.spec().minPercent < 0 ? List.of(-2, -1, 1, 2) : List.of(50, 100, 100), random));
        }
        if (kind.spec().defaults.containsKey("ending")) {
            item.put("ending", oneOf(List.of("error", "error", "error", "close"), random));
        }
        return item;
    }

    private static <T> T oneOf(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
