/**
 * Packages a release from the built jars and Maven's dependency list. Writes the license notices, container image,
 * client packages, bill of materials and checksums to {@code target/release}. Nothing is uploaded.
 */
@NullMarked
package dev.bourse.release;

import org.jspecify.annotations.NullMarked;
