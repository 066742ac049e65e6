package dev.bourse.cli.develop;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The main class of each JVM in which {@code ./bourse test} runs tests. It runs the classes of one module in the given
 * order, and prints the events that {@link TestReport} reads. It is among the test classes so that JUnit stays out of
 * the release.
 */
public final class TestLauncher implements TestExecutionListener {
    private static final int MESSAGE_LINES = 30;
    private static final int LINE_LENGTH = 300;
    private static final int FRAMES = 4;
    private static final int CAUSES = 4;

    private final String type;
    private final Consumer<String> output;
    /** The method of the latest test that had one, since a dynamic test is repeated by its factory. */
    private String method = "";

    private TestLauncher(String type, Consumer<String> output) {
        this.type = type.replaceFirst(".*\\.", "");
        this.output = output;
    }

    /** @param arguments an expression of tags, and then classes, each with {@code #METHOD} if only that is to run */
    public static void main(String[] arguments) {
        // Some tests replace System.out.
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true);
        int code = 1;
        try {
            Launcher launcher = LauncherFactory.create();
            for (String selector : Arrays.asList(arguments).subList(1, arguments.length)) {
                System.setProperty("bourse.unit-test", String.valueOf(selector.matches(".*Test(#.*)?")));
                run(launcher, arguments[0], selector, line -> out.print(line + "\n"));
            }
            code = 0;
        } catch (RuntimeException | Error broken) {
            broken.printStackTrace(out);
        } finally {
            // No thread, process or shutdown hook of a test may keep the job alive.
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
            CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES).execute(() -> {
                out.println("a shutdown hook has not ended within a minute");
                Runtime.getRuntime().halt(1);
            });
            System.exit(code);
        }
    }

    static void run(Launcher launcher, String tags, String selector, Consumer<String> output) {
        String[] names = selector.split("#", 2);
        String methods = names.length == 1 ? ".*" : names[1].replace("*", ".*");
        PostDiscoveryFilter named = test -> FilterResult.includedIf(isNamed(test, methods));
        TestLauncher listener = new TestLauncher(names[0], output);
        long began = System.nanoTime();
        listener.report("started", listener.type, "");
        launcher.execute(
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(names[0]))
                        .filters(TagFilter.includeTags(tags), named)
                        .build(),
                listener);
        listener.report("finished", listener.type, String.valueOf((System.nanoTime() - began) / 1_000_000));
    }

    private static boolean isNamed(TestDescriptor test, String methods) {
        return methodOf(test.getSource()).map(name -> name.matches(methods)).orElse(true);
    }

    private static Optional<String> methodOf(Optional<TestSource> source) {
        return source.filter(MethodSource.class::isInstance).map(method -> ((MethodSource) method).getMethodName());
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        methodOf(test.getSource()).ifPresent(name -> method = name);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        report("skipped", type, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        boolean isMethod = test.isTest() || methodOf(test.getSource()).isPresent();
        String name = isMethod ? type + "#" + method : type;
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    report("passed", name, "");
                }
            }
            case ABORTED -> {
                String why = result.getThrowable().map(Throwable::getMessage).orElse("no reason is given");
                report("skipped", name, why.replace("Assumption failed: ", ""));
            }
            case FAILED -> {
                result.getThrowable().ifPresent(failure -> describe(name, failure));
                String title = test.getDisplayName();
                report("failed", name, isMethod && !title.startsWith(method) ? title : "");
            }
        }
    }

    /** The log gets the whole stack trace, and the user the messages with the frames in the code of Bourse. */
    private void describe(String name, Throwable failure) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        trace.toString().lines().forEach(output);
        List<Throwable> causes = Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(CAUSES)
                .toList();
        for (Throwable cause : causes) {
            Stream<String> frames = Stream.of(cause.getStackTrace())
                    .filter(frame -> frame.getClassName().startsWith("dev.bourse.")
                            && !frame.getClassName().equals(TestLauncher.class.getName()))
                    .limit(FRAMES)
                    .map(frame -> "  at " + frame);
            Stream.concat(cause.toString().lines().limit(MESSAGE_LINES), frames)
                    .forEach(line -> report("detail", name, line));
        }
    }

    private void report(String event, String name, String text) {
        String line = text.lines().findFirst().orElse("");
        String cut = line.length() > LINE_LENGTH ? line.substring(0, LINE_LENGTH) + " ..." : line;
        output.accept(TestReport.EVENT + event + " " + name + " " + cut);
    }
}
