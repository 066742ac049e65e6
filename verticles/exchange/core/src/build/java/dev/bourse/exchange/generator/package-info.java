/**
 * Generates the code that writes, dispatches and receives commands and outputs on top of the SBE codecs. It reads
 * {@code core.xml} and writes sources for the {@code protocol} package. The build runs these files directly from
 * source, so they can only depend on the JDK.
 */
package dev.bourse.exchange.generator;
