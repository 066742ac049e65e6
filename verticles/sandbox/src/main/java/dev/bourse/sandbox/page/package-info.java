/**
 * The page of a sandbox, with the analysis behind it. Trades, candles and news of one market flow in, and browsers and
 * the analysis API are served. Nothing of it runs before somebody asks for it.
 */
@NullMarked
package dev.bourse.sandbox.page;

import org.jspecify.annotations.NullMarked;
