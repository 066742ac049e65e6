package dev.bourse.checks.document;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import dev.bourse.checks.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * A metric that the code registers.
 *
 * @param name its name in Prometheus
 * @param type {@code counter}, {@code gauge} or, for a value of the label {@code hop}, {@code hop}
 * @param meaning its description
 * @param labels the names of its labels
 */
public record Metric(String name, String type, String meaning, Set<String> labels) {
    /** The only summary. Its label {@code hop} names the measured part of the flow. */
    private static final String HOPS = "bourse_hop_seconds";

    /** All metrics by name. They are found by parsing the sources of all modules. */
    public static Map<String, Metric> registered() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path file : Repository.files()) {
            if (file.toString().contains("/src/main/java/")
                    && file.toString().endsWith(".java")
                    && Files.readString(file).matches("(?s).*\\b(counter|gauge|hop)\\(.*")) {
                files.add(file);
            }
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (var manager = compiler.getStandardFileManager(null, null, null)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, manager, null, List.of("-proc:none"), null, manager.getJavaFileObjectsFromPaths(files));
            Map<String, Metric> found = new TreeMap<>();
            for (CompilationUnitTree source : task.parse()) {
                source.accept(new Calls(found), null);
            }
            return found;
        }
    }

    /** The names of all metrics in Prometheus. */
    public static Set<String> names() throws IOException {
        Set<String> names = new TreeSet<>(Set.of(HOPS));
        registered().values().stream()
                .filter(metric -> !metric.type.equals("hop"))
                .map(Metric::name)
                .forEach(names::add);
        return names;
    }

    private Metric and(Metric same) {
        Set<String> all = new LinkedHashSet<>(labels);
        all.addAll(same.labels);
        return new Metric(name, type, meaning, all);
    }

    /** Finds the calls that register a metric with a constant name. */
    private static final class Calls extends TreeScanner<Void, Void> {
        private final Map<String, Metric> found;
        /** Arrays of labels by the name of their variable. */
        private final Map<String, List<? extends ExpressionTree>> arrays = new HashMap<>();

        Calls(Map<String, Metric> found) {
            this.found = found;
        }

        @Override
        public Void visitVariable(VariableTree variable, Void none) {
            if (variable.getInitializer() instanceof NewArrayTree array && array.getInitializers() != null) {
                arrays.put(variable.getName().toString(), array.getInitializers());
            }
            return super.visitVariable(variable, null);
        }

        @Override
        public Void visitMethodInvocation(MethodInvocationTree call, Void none) {
            List<? extends ExpressionTree> arguments = call.getArguments();
            String type = call.getMethodSelect() instanceof MemberSelectTree select
                    ? select.getIdentifier().toString()
                    : "";
            int labels = type.equals("gauge") ? 3 : 2;
            if (type.equals("hop") && arguments.size() == 1) {
                text(arguments.getFirst()).ifPresent(hop -> found.put(hop, new Metric(hop, type, "", Set.of())));
            } else if ((type.equals("counter") || type.equals("gauge")) && arguments.size() >= labels) {
                text(arguments.getFirst())
                        .ifPresent(name -> add(
                                "bourse_" + name.replace('.', '_') + (type.equals("counter") ? "_total" : ""),
                                type,
                                text(arguments.get(1)).orElse(""),
                                arguments.subList(labels, arguments.size())));
            }
            return super.visitMethodInvocation(call, null);
        }

        private void add(String name, String type, String meaning, List<? extends ExpressionTree> pairs) {
            List<? extends ExpressionTree> known = pairs.size() == 1 && pairs.getFirst() instanceof IdentifierTree array
                    ? arrays.getOrDefault(array.getName().toString(), List.of())
                    : pairs;
            Set<String> labels = new LinkedHashSet<>();
            for (int i = 0; i < known.size(); i += 2) {
                text(known.get(i)).ifPresent(labels::add);
            }
            found.merge(name, new Metric(name, type, meaning, labels), Metric::and);
        }

        /** The value of a text literal, or of a concatenation of them. */
        private static Optional<String> text(ExpressionTree expression) {
            return switch (expression) {
                case LiteralTree literal when literal.getValue() instanceof String text -> Optional.of(text);
                case BinaryTree sum ->
                    text(sum.getLeftOperand())
                            .flatMap(left -> text(sum.getRightOperand()).map(right -> left + right));
                default -> Optional.empty();
            };
        }
    }
}
