/**
 * The network in which a program under test runs. A command flows in, and comes out so that it reaches the sandbox
 * under its venue's host names, and nothing else. {@link dev.bourse.sandbox.seal.SealedNetwork} is the entry point, and
 * {@link dev.bourse.sandbox.seal.RelayApplication} is the process that carries the connections. It also isolates the
 * program's processes and files.
 */
@NullMarked
package dev.bourse.sandbox.seal;

import org.jspecify.annotations.NullMarked;
