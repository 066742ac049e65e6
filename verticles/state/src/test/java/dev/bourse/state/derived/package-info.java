@NullMarked
package dev.bourse.state.derived;

import org.jspecify.annotations.NullMarked;
