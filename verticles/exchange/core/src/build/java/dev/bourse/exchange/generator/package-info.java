/**
 * Generates the code around the codecs of the SBE tool: what writes, dispatches and receives each command and output.
 * The file {@code core.xml} flows in, and sources of the package {@code protocol} flow out. The build runs these files
 * without compiling them first, so they use nothing but the JDK.
 */
package dev.bourse.exchange.generator;
