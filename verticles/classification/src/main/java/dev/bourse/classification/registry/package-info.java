/**
 * The engine registry in Redis. {@code ./bourse engine} uploads payload files, and each process that runs an engine
 * downloads the payload to a local directory and loads it from there.
 */
@NullMarked
package dev.bourse.classification.registry;

import org.jspecify.annotations.NullMarked;
