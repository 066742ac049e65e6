@NullMarked
package dev.bourse.shared.indicator;

import org.jspecify.annotations.NullMarked;
