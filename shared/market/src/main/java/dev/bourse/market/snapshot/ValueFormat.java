package dev.bourse.market.snapshot;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** How the immutable values of one class are stored, see {@link Snapshot#value(String, Class, Object)}. */
@FunctionalInterface
interface ValueFormat {
    ValueFormat NUMBER = (snapshot, name, value) -> snapshot.number(name, value == null ? 0 : (Long) value);
    ValueFormat INTEGER = (snapshot, name, value) -> snapshot.integer(name, value == null ? 0 : (Integer) value);
    ValueFormat FLAG = (snapshot, name, value) -> snapshot.flag(name, value != null && (Boolean) value);

    Map<Class<?>, ValueFormat> PLAIN = Map.of(
            long.class, NUMBER,
            Long.class, NUMBER,
            int.class, INTEGER,
            Integer.class, INTEGER,
            boolean.class, FLAG,
            String.class, (snapshot, name, value) -> snapshot.text(name, value == null ? "" : (String) value),
            byte[].class, ValueFormat::bytes,
            long[].class, ValueFormat::numbers,
            BigInteger.class, ValueFormat::bigInteger);

    ClassValue<ValueFormat> BY_CLASS = new ClassValue<>() {
        @Override
        protected ValueFormat computeValue(Class<?> type) {
            if (type.isRecord()) {
                return new OfRecord(type);
            }
            if (type.isInterface() && type.isSealed()) {
                return ofSealed(List.of(type.getPermittedSubclasses()));
            }
            return type.isEnum() ? ofEnum(type) : Objects.requireNonNull(PLAIN.get(type), type + " is not a value");
        }
    };

    /** Saves the value and returns it, or returns the loaded one. The value may be null while loading. */
    Object transfer(Snapshot snapshot, String name, @Nullable Object value);

    static ValueFormat of(Class<?> type) {
        return BY_CLASS.get(type);
    }

    private static byte[] bytes(Snapshot snapshot, String name, @Nullable Object value) {
        byte[] bytes = value == null ? new byte[0] : (byte[]) value;
        return snapshot.bytes(name, bytes, 0, bytes.length);
    }

    private static long[] numbers(Snapshot snapshot, String name, @Nullable Object value) {
        long[] saved = value == null ? new long[0] : (long[]) value;
        int length = snapshot.length(name, saved.length);
        long[] numbers = snapshot.isLoading() ? new long[length] : saved;
        snapshot.numbers(name, numbers, 0, length);
        return numbers;
    }

    private static Object bigInteger(Snapshot snapshot, String name, @Nullable Object value) {
        byte[] bytes = bytes(snapshot, name, value == null ? null : ((BigInteger) value).toByteArray());
        if (bytes.length == 0) {
            return BigInteger.ZERO;
        }
        return value == null || snapshot.isLoading() ? new BigInteger(bytes) : value;
    }

    private static ValueFormat ofEnum(Class<?> type) {
        Function<Object, Object> code = Arrays.stream(type.getMethods())
                .filter(method -> method.getName().equals("value") && method.getParameterCount() == 0)
                .findAny()
                .<Function<Object, Object>>map(method -> constant -> ((Number) call(method, constant)).intValue())
                .orElse(constant -> ((Enum<?>) constant).name());
        Map<Object, Object> codes = new HashMap<>();
        Map<Object, Object> constants = new LinkedHashMap<>();
        for (Object constant : type.getEnumConstants()) {
            codes.put(constant, code.apply(constant));
            constants.put(code.apply(constant), constant);
        }
        ValueFormat ofCode = of(constants.keySet().iterator().next().getClass());
        return (snapshot, name, value) -> {
            Object stored = ofCode.transfer(snapshot, name, codes.get(value));
            Object constant = constants.get(stored);
            if (constant == null) {
                throw new SnapshotException(name + " is " + stored + ", expected one of " + constants.keySet());
            }
            return constant;
        };
    }

    private static ValueFormat ofSealed(List<Class<?>> permitted) {
        List<Class<?>> kinds = permitted.stream()
                .sorted(Comparator.<Class<?>>comparingInt(ValueFormat::since).thenComparing(Class::getName))
                .toList();
        return (snapshot, name, value) -> {
            int kind = snapshot.integer(name, value == null ? 0 : kinds.indexOf(value.getClass()), 0, kinds.size() - 1);
            if (!snapshot.since(since(kinds.get(kind)))) {
                throw new SnapshotException(name + " is a " + kinds.get(kind).getSimpleName() + " before its version");
            }
            return of(kinds.get(kind)).transfer(snapshot, name, value);
        };
    }

    /** The format of a component. It asks the snapshot for each class, which may store that class as a number. */
    @SuppressWarnings("unchecked") // The values have the declared type.
    private static ValueFormat ofComponent(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            if (generic.getRawType() == List.class) {
                return ofList((Class<Object>) arguments[0]);
            }
            if (generic.getRawType() == Map.class) {
                return ofMap((Class<Object>) arguments[0], (Class<Object>) arguments[1]);
            }
        }
        Class<Object> plain = (Class<Object>) type;
        return plain.isPrimitive() ? of(plain) : (snapshot, name, value) -> snapshot.value(name, plain, value);
    }

    @SuppressWarnings("unchecked") // The component is a list.
    private static ValueFormat ofList(Class<Object> element) {
        return (snapshot, name, value) -> {
            List<Object> list = value == null ? new ArrayList<>() : (List<Object>) value;
            snapshot.values(name, list, element, list::add);
            return list;
        };
    }

    /** Sorts the keys, so that equal maps have equal bytes. */
    private static ValueFormat ofMap(Class<Object> keys, Class<Object> values) {
        return (snapshot, name, value) -> {
            Map<Object, Object> map = value == null ? new TreeMap<>() : new TreeMap<>((Map<?, ?>) value);
            snapshot.values(name, map, keys, values);
            return map;
        };
    }

    private static int since(AnnotatedElement added) {
        Since since = added.getAnnotation(Since.class);
        return since == null ? 0 : since.value();
    }

    /** The value of a component that an older version does not have. */
    private static Object absent(Class<?> type, ValueFormat format, String name) {
        return type.isEnum() ? type.getEnumConstants()[0] : format.transfer(new Zeros(), name, null);
    }

    /** Loads 0 for every number. */
    final class Zeros extends Snapshot {
        private Zeros() {
            super(true);
        }

        @Override
        public long number(String name, long value) {
            return 0;
        }
    }

    private static Object call(Method getter, Object owner) {
        try {
            return Objects.requireNonNull(getter.invoke(owner), getter::getName);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("cannot call " + getter, failure);
        }
    }

    /** A record as its components. */
    final class OfRecord implements ValueFormat {
        private final Method[] getters;
        private final ValueFormat[] formats;
        private final int[] versions;
        private final Constructor<?> constructor;

        private OfRecord(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            getters =
                    Arrays.stream(components).map(RecordComponent::getAccessor).toArray(Method[]::new);
            formats = Arrays.stream(components)
                    .map(component -> ofComponent(component.getGenericType()))
                    .toArray(ValueFormat[]::new);
            versions = Arrays.stream(components).mapToInt(ValueFormat::since).toArray();
            try {
                constructor = type.getDeclaredConstructor(
                        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            } catch (NoSuchMethodException impossible) {
                throw new IllegalStateException("every record has a canonical constructor", impossible);
            }
            constructor.setAccessible(true);
            Method.setAccessible(getters, true);
        }

        @Override
        public Object transfer(Snapshot snapshot, String name, @Nullable Object value) {
            if (snapshot.isLoading()) {
                return load(snapshot, name);
            }
            Objects.requireNonNull(value, name);
            for (int i = 0; i < getters.length; i++) {
                if (snapshot.since(versions[i])) {
                    formats[i].transfer(snapshot, getters[i].getName(), call(getters[i], value));
                }
            }
            return value;
        }

        private Object load(Snapshot snapshot, String name) {
            Object[] components = new Object[getters.length];
            Arrays.setAll(
                    components,
                    i -> snapshot.since(versions[i]) && !(snapshot instanceof Zeros)
                            ? formats[i].transfer(snapshot, getters[i].getName(), null)
                            : absent(getters[i].getReturnType(), formats[i], getters[i].getName()));
            try {
                return constructor.newInstance(components);
            } catch (InvocationTargetException rejected) {
                throw new SnapshotException(name + " is not valid: " + rejected.getCause(), rejected);
            } catch (ReflectiveOperationException failure) {
                throw new IllegalStateException("cannot call " + constructor, failure);
            }
        }
    }
}
