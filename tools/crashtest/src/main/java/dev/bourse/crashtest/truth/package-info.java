/** What has really happened to the program's account. The core's outputs flow in, and its history flows out. */
@NullMarked
package dev.bourse.crashtest.truth;

import org.jspecify.annotations.NullMarked;
