/** Makes the fat jars. The jars of the groups flow in, with the libraries that they name. Fat jars flow out. */
@NullMarked
package dev.bourse.jars;

import org.jspecify.annotations.NullMarked;
