package dev.bourse.classification.engine;

import java.util.List;

/**
 * An engine that also reads the trading phase and other instruments, such as an index. Its rules access them through
 * {@link StateView#market}. It must be deployed to the registry with {@code ./bourse engine}.
 */
public interface MarketEngine extends Engine {
    /** The symbols of the other instruments. */
    List<String> market();
}
