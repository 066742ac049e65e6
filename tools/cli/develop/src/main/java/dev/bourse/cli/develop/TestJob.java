package dev.bourse.cli.develop;

import java.util.List;

/**
 * One process of a test run: the build, a check of the sources, or a JVM with some test classes of a module.
 *
 * @param name tells it from the other jobs, in the progress and as the name of its log
 * @param folder where it runs, from the root of the tree
 * @param repeat the arguments of {@code ./bourse} that repeat it
 */
record TestJob(String name, String folder, List<String> command, String repeat) {}
