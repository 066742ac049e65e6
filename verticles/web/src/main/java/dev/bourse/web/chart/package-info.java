/**
 * Maintains the charts that clients have open, one per instrument and period. It fetches bars from the partition
 * owners, and sends each client the bars that changed since its last frame.
 */
@NullMarked
package dev.bourse.web.chart;

import org.jspecify.annotations.NullMarked;
