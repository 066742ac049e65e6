/**
 * The sandbox's web UI and signal pipeline, both started on first use. They consume the market's trades, bars and news,
 * and serve browsers and the analysis API.
 */
@NullMarked
package dev.bourse.sandbox.page;

import org.jspecify.annotations.NullMarked;
