/** Which faults to try. The run without faults flows in, and the faults of each seed flow out, the likeliest first. */
@NullMarked
package dev.bourse.crashtest.search;

import org.jspecify.annotations.NullMarked;
