package dev.bourse.chaos.seed;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Implements a library's large interface with a model that has only the methods that Bourse calls. Any other call is an
 * {@link AssertionError}, so that a call that is not modelled cannot go unnoticed.
 */
public final class PartialStub {
    private static final ClassValue<Map<Method, Optional<Method>>> METHODS = new ClassValue<>() {
        @Override
        protected Map<Method, Optional<Method>> computeValue(Class<?> model) {
            return new ConcurrentHashMap<>();
        }
    };

    private PartialStub() {}

    /** Passes each call to the model's method with the same name and parameters, or else to a default method. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals", "ReferenceEquality"})
    public static <T> T of(Class<? super T> type, Object model) {
        Map<Method, Optional<Method>> methods = METHODS.get(model.getClass());
        Function<Method, Optional<Method>> finder = called -> find(model.getClass(), called);
        InvocationHandler handler = (proxy, called, arguments) -> {
            Optional<Method> own = methods.computeIfAbsent(called, finder);
            if (own.isPresent()) {
                try {
                    return own.get().invoke(model, arguments);
                } catch (InvocationTargetException thrown) {
                    throw thrown.getCause();
                }
            }
            if (called.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, called, arguments);
            }
            return switch (called.getName()) {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> model.hashCode();
                case "toString" -> model.toString();
                default -> throw new AssertionError(model.getClass().getSimpleName() + " does not model " + called);
            };
        };
        return (T) Proxy.newProxyInstance(PartialStub.class.getClassLoader(), new Class<?>[] {type}, handler);
    }

    private static Optional<Method> find(Class<?> model, Method called) {
        try {
            Method own = model.getDeclaredMethod(called.getName(), called.getParameterTypes());
            own.setAccessible(true);
            return called.getDeclaringClass() == Object.class ? Optional.empty() : Optional.of(own);
        } catch (NoSuchMethodException absent) {
            return Optional.empty();
        }
    }
}
