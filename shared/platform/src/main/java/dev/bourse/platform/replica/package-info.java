/**
 * The rules of replicated storage, in plain Java: which disks form a quorum, where a file's replicas go, and how the
 * metadata changes. The {@code cluster.store} package does the I/O.
 */
@NullMarked
package dev.bourse.platform.replica;

import org.jspecify.annotations.NullMarked;
