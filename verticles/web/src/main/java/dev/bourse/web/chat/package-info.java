/**
 * The trading desk chat, described in {@code docs/guides/chat.md}. Messages from logged-in users are queued per room
 * and delivered to every web process. Users and rooms live in the cluster cache, so no single process owns them.
 */
@NullMarked
package dev.bourse.web.chat;

import org.jspecify.annotations.NullMarked;
