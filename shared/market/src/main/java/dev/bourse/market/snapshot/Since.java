package dev.bourse.market.snapshot;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a component of a stored record, or a record of a sealed interface, that a {@link DataVersion} has added.
 *
 * <p>An older snapshot does not have the component. It is then loaded as 0, false, empty, the first constant of its
 * enum, or a record of such values.
 *
 * <p>On a record of a sealed interface, the annotation must stay forever, because it determines the stored number.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE})
public @interface Since {
    /** The first version that has it. */
    int value();
}
