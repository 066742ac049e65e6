/** Types shared by all Alpaca endpoints: API keys, request fields, errors, timestamps and WebSocket frames. */
@NullMarked
package dev.bourse.alpaca.protocol;

import org.jspecify.annotations.NullMarked;
