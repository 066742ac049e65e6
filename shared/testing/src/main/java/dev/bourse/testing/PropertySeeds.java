package dev.bourse.testing;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives the seed of the run to each property of jqwik that names none, so that a failure can be repeated. The seed is 1
 * unless {@code bourse.seed} sets another. Without {@code bourse.all}, a property also makes only a fifth of its tries.
 * jqwik finds this hook as a service.
 */
public final class PropertySeeds implements AroundPropertyHook {
    private static final int DEFAULT_TRIES = 1_000;
    private static final int MIN_TRIES = 10;

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertyAttributes attributes = context.attributes();
        if (attributes.seed().isEmpty()) {
            attributes.setSeed(System.getProperty("bourse.seed", "1"));
        }
        int tries = attributes.tries().orElse(DEFAULT_TRIES);
        if (!Boolean.getBoolean("bourse.all") && tries > MIN_TRIES) {
            attributes.setTries(Math.max(tries / 5, MIN_TRIES));
        }
        return property.execute();
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
