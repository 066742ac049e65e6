/**
 * The state group, which maintains every instrument's state and serves queries about it. It receives tick batches from
 * the data group, and sends state batches to the classification and web groups.
 */
@NullMarked
package dev.bourse.state;

import org.jspecify.annotations.NullMarked;
