/**
 * Makes a release of a built tree. The jars and Maven's list of their libraries flow in. The notices, the container
 * image, the clients' packages, the bill of materials and the checksums flow out, into {@code target/release}. Nothing
 * is uploaded.
 */
@NullMarked
package dev.bourse.release;

import org.jspecify.annotations.NullMarked;
