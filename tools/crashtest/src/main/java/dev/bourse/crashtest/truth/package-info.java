/** Records what really happened to the bot's account. It reads the core's outputs and builds the account history. */
@NullMarked
package dev.bourse.crashtest.truth;

import org.jspecify.annotations.NullMarked;
