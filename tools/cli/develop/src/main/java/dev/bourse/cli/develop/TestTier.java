package dev.bourse.cli.develop;

import java.util.List;

/** Which tests a run includes. {@link #UNIT} and {@link #INTEGRATION} do not overlap, and CI runs both. */
enum TestTier {
    /** The unit tests and {@link #SMOKE_TESTS}. They run before each commit. */
    UNIT,
    /** The other {@code *IT} classes, and the format, architecture and documentation checks. */
    INTEGRATION,
    /** Both tiers above, as for a folder that the user has named. */
    UNIT_AND_INTEGRATION,
    /** Also the tests tagged {@code long}, the linters, the documentation site and the release. */
    ALL;

    /** The only integration tests in {@link #UNIT}. They need PostgreSQL, Redis and Chromium, and nothing else. */
    static final List<String> SMOKE_TESTS = List.of("SmokeIT");

    /** Its tests read the whole repository, so they need every module built. */
    private static final String CHECKS = "tools/checks";

    boolean hasUnitTests() {
        return this != INTEGRATION;
    }

    boolean hasIntegrationTests() {
        return this != UNIT;
    }

    /** @param type the simple name of a test class */
    boolean includes(String module, String type) {
        boolean isUnit = SMOKE_TESTS.contains(type) || (type.endsWith("Test") && !module.equals(CHECKS));
        return isUnit ? hasUnitTests() : hasIntegrationTests();
    }
}
