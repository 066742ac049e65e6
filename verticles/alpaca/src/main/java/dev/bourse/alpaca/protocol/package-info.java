/** What all of Alpaca's calls share: keys, fields, errors, times, and the frames of WebSockets. */
@NullMarked
package dev.bourse.alpaca.protocol;

import org.jspecify.annotations.NullMarked;
