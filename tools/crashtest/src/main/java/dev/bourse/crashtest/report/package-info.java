/** The result of a crash test as text: lines for a terminal, a page for people, and JUnit's XML for a CI. */
@NullMarked
package dev.bourse.crashtest.report;

import org.jspecify.annotations.NullMarked;
