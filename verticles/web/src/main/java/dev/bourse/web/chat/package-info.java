/**
 * The chat of a desk, see {@code docs/guides/chat.md}. Messages of signed-in users go into the queue of their room, and
 * come out at every web process. Users and rooms are in the cluster's cache, so no process owns any of them.
 */
@NullMarked
package dev.bourse.web.chat;

import org.jspecify.annotations.NullMarked;
