/**
 * Limits for clients: token buckets by key and address, address rules, connection counts, and pools with a share for
 * each user. Addresses and times flow in. A decision or a time to wait flows out.
 */
@NullMarked
package dev.bourse.platform.http.limit;

import org.jspecify.annotations.NullMarked;
