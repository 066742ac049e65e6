package dev.bourse.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The machines and the network of the processes in a run. */
interface TestEnvironment extends AutoCloseable {
    /** Addresses of possible cluster members. */
    default List<String> hosts() {
        return List.of("127.0.0.1");
    }

    /** The location of the observer. */
    default ProcessLocation observer() {
        return ProcessLocation.LOCAL;
    }

    /** The location of a process. */
    default ProcessLocation locationOf(String name) {
        return ProcessLocation.LOCAL;
    }

    /** Writes the ticks, and returns the settings with which the data processes get them. */
    default List<String> prepareFeed(TickFile ticks, Path file) {
        return List.of("--data.feed=" + ticks.write(file), "--data.file.speed=1x");
    }

    /** Called when all processes are ready, with the duration of the ticks. */
    default void startFeed(int seconds) {}

    /** Computes the expected result in a folder. Called after the faults. */
    default ExpectedResult expectedResult(Path file, Path folder) throws IOException {
        return ExpectedResult.of(file, folder, Optional.empty());
    }

    /** Further settings of the classification processes. */
    default List<String> classificationSettings() {
        return List.of();
    }

    /** The number of processes of each analysis group. */
    default int replicas() {
        return 2;
    }

    /** Settings that override the defaults of the suite for one cluster member, which may be the observer. */
    default Map<String, String> clusterSettings(String name) {
        return Map.of();
    }

    /** Whether the observer joins first. Otherwise it joins last, so that a fault can hit the oldest member. */
    default boolean observerIsOldest() {
        return true;
    }

    /** The class path of a process, which makes it one of a certain build. */
    default String classPathOf(String name) {
        return CoreBuild.THIS.classPath();
    }

    @Override
    default void close() {}

    /** All processes run on this machine, over the loopback interface. */
    TestEnvironment PLAIN = new TestEnvironment() {};
}
