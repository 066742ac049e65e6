package dev.bourse.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import java.util.Set;

/** Method calls and references that only some classes may contain. */
final class ForbiddenCalls {
    static final DescribedPredicate<JavaAccess<?>> READ_THE_TIME_OF_DAY = describe(
            "read the time of day",
            access -> is(access, System.class, "currentTimeMillis")
                    || (isOfJavaTime(access)
                            && Set.of("now", "systemUTC", "systemDefaultZone", "system")
                                    .contains(name(access)))
                    || isNewWithoutArguments(access, java.util.Date.class));

    static final DescribedPredicate<JavaAccess<?>> READ_NANOSECONDS_OF_THE_DAY = describe(
            "read the time of day in nanoseconds",
            access -> ownerIs(access, "dev.bourse.platform.time.Clock")
                    && name(access).equals("nanos"));

    static final DescribedPredicate<JavaAccess<?>> USE_THE_CLOCKS_OF_AERON = describe(
            "configure Aeron from its defaults",
            access -> access instanceof JavaConstructorCall
                    && (ownerIs(access, "io.aeron.Aeron$Context")
                            || ownerIs(access, "io.aeron.driver.MediaDriver$Context")));

    static final DescribedPredicate<JavaAccess<?>> READ_A_CLOCK = describe(
            "read a clock", access -> READ_THE_TIME_OF_DAY.test(access) || is(access, System.class, "nanoTime"));

    static final DescribedPredicate<JavaAccess<?>> DRAW_A_RANDOM_NUMBER = describe(
            "draw a random number without a given seed",
            access -> is(access, Math.class, "random")
                    || is(access, java.util.UUID.class, "randomUUID")
                    || isNewWithoutArguments(access, java.util.Random.class)
                    || isNewWithoutArguments(access, java.util.SplittableRandom.class)
                    || ownerIs(access, java.security.SecureRandom.class)
                    || ownerIs(access, java.util.concurrent.ThreadLocalRandom.class));

    static final DescribedPredicate<JavaAccess<?>> SLEEP = describe(
            "sleep",
            access -> is(access, Thread.class, "sleep")
                    || is(access, java.util.concurrent.TimeUnit.class, "sleep")
                    || is(access, java.util.concurrent.locks.LockSupport.class, "parkNanos"));

    /**
     * Reads outside of lambdas. A handler is a lambda, or it receives an {@code AsyncResult}, which is another type.
     */
    static final DescribedPredicate<JavaAccess<?>> READ_A_FUTURE_OUTSIDE_OF_A_HANDLER = describe(
            "read a future's result outside of a handler",
            access -> (ownerIs(access, "io.vertx.core.Future") || ownerIs(access, "io.vertx.core.CompositeFuture"))
                    && Set.of("result", "resultAt", "cause").contains(name(access))
                    && !access.isDeclaredInLambda());

    static final DescribedPredicate<JavaAccess<?>> BLOCK_FOR_A_FUTURE = describe(
            "block until a future is complete",
            access -> (ownerIs(access, "io.vertx.core.Future") && name(access).equals("await"))
                    || (access.getTargetOwner().isAssignableTo(java.util.concurrent.Future.class)
                            && Set.of("get", "join").contains(name(access)))
                    || is(access, java.util.concurrent.CountDownLatch.class, "await"));

    static final DescribedPredicate<JavaAccess<?>> START_A_PROCESS = describe(
            "start a process",
            access -> is(access, ProcessBuilder.class, "start")
                    || is(access, ProcessBuilder.class, "startPipeline")
                    || is(access, Runtime.class, "exec"));

    static final DescribedPredicate<JavaAccess<?>> RENAME_A_FILE = describe(
            "rename a file",
            access -> is(access, java.nio.file.Files.class, "move") || is(access, java.io.File.class, "renameTo"));

    static final DescribedPredicate<JavaAccess<?>> LOCK_A_FILE = describe(
            "lock a file",
            access -> access.getTargetOwner().getPackageName().equals("java.nio.channels")
                    && Set.of("lock", "tryLock").contains(name(access)));

    static final DescribedPredicate<JavaAccess<?>> MULTIPLY_TO_128_BITS = describe(
            "multiply to 128 bits",
            access -> is(access, Math.class, "multiplyHigh") || is(access, Math.class, "unsignedMultiplyHigh"));

    static final DescribedPredicate<JavaAccess<?>> SERVE_HTTP =
            describe("create an HTTP server", access -> name(access).equals("createHttpServer"));

    private ForbiddenCalls() {}

    private static boolean is(JavaAccess<?> access, Class<?> owner, String name) {
        return ownerIs(access, owner) && name(access).equals(name);
    }

    private static boolean isNewWithoutArguments(JavaAccess<?> access, Class<?> type) {
        return access instanceof JavaConstructorCall call
                && ownerIs(access, type)
                && call.getTarget().getRawParameterTypes().isEmpty();
    }

    private static boolean isOfJavaTime(JavaAccess<?> access) {
        return access.getTargetOwner().getPackageName().startsWith("java.time");
    }

    private static boolean ownerIs(JavaAccess<?> access, Class<?> owner) {
        return ownerIs(access, owner.getName());
    }

    private static boolean ownerIs(JavaAccess<?> access, String owner) {
        JavaClass target = access.getTargetOwner();
        return target.getName().equals(owner);
    }

    private static String name(JavaAccess<?> access) {
        return access.getTarget().getName();
    }
}
