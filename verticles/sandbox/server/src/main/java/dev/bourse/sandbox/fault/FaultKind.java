package dev.bourse.sandbox.fault;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A fault type, as used by scripts, the search and the referee. Each type is a stateless class in the {@code kinds}
 * package that also implements the effect. Types are registered with {@link ServiceLoader}, in any order.
 */
public abstract class FaultKind {
    private final FaultSpec spec;

    protected FaultKind(FaultSpec spec) {
        if (spec.triggers.isEmpty() || spec.phrase.isEmpty() || spec.remedy.isEmpty()) {
            throw new IllegalArgumentException("the fault " + spec.name + " needs triggers, a phrase and a remedy");
        }
        this.spec = spec;
    }

    private static final class Registry {
        static final Map<String, FaultKind> BY_NAME =
                new TreeMap<>(ServiceLoader.load(FaultKind.class, FaultKind.class.getClassLoader()).stream()
                        .map(ServiceLoader.Provider::get)
                        .collect(Collectors.toMap(FaultKind::wireName, kind -> kind)));
    }

    /** All registered types, sorted by name. */
    public static List<FaultKind> all() {
        return List.copyOf(Registry.BY_NAME.values());
    }

    /** The type with this name in scripts. Throws {@link IllegalArgumentException} if there is none. */
    public static FaultKind named(String name) {
        return Optional.ofNullable(Registry.BY_NAME.get(name))
                .orElseThrow(() -> new IllegalArgumentException("no fault is named " + name));
    }

    /** Starts declaring a fault type. The name is the one used in scripts, such as {@code lost-answer}. */
    protected static FaultSpec fault(String name) {
        return new FaultSpec(name);
    }

    final FaultSpec spec() {
        return spec;
    }

    /** The name in a script. */
    public final String wireName() {
        return spec.name;
    }

    /** The events that can trigger the fault. The first is the default. */
    public final List<FaultTrigger> triggers() {
        return spec.triggers;
    }

    public final boolean is(FaultTrait trait) {
        return spec.traits.contains(trait);
    }

    /** Whether it acts on the bot's process or on its clock, which only the crash test controls. */
    public final boolean needsCrashTest() {
        return is(FaultTrait.ENDS_PROGRAM) || movesClock();
    }

    public final boolean movesClock() {
        return is(FaultTrait.ON_TIME);
    }

    public final boolean closesMarket() {
        return is(FaultTrait.CLOSES_MARKET);
    }

    /** The reason why the search skips this fault for the bot, or empty if the fault applies. */
    public final Optional<String> obstacle(ProgramProfile program) {
        return spec.obstacle.apply(program);
    }

    public final boolean canHit(FaultSite site) {
        return spec.triggers.contains(site.on()) && spec.aim.test(site);
    }

    /** Creates the fault for the {@code nth} event (counted from 1), with field values suited to the bot. */
    public final Fault at(FaultTrigger on, int nth, ProgramProfile program) {
        Map<String, Object> item = new HashMap<>(spec.searchFields.apply(program));
        item.putAll(Map.of("on", on.wireName(), "nth", nth));
        return Fault.read(this, new ScriptItem(spec.name, item));
    }

    /** The search tries types with a low number first. */
    public int priority(ProgramProfile program) {
        return spec.priority;
    }

    /** The trigger that the search tries first. */
    public FaultTrigger preferredTrigger() {
        return spec.triggers.getFirst();
    }

    /** Variants that the search also tries at this site, keyed by a label such as "with a partial fill". */
    public Map<String, Fault> variants(Fault fault, FaultSite site) {
        return Map.of();
    }

    /** Faults that hit the bot's recovery from this one. The search pairs it with each of them. */
    public List<Fault> followUps(Fault fault, ProgramProfile program) {
        return List.of();
    }

    @Override
    public final String toString() {
        return spec.name;
    }
}
