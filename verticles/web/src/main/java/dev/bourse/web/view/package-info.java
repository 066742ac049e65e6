/**
 * Tracks what each client is displaying and builds its next frame. The client's acknowledgements control the frame
 * rate.
 */
@NullMarked
package dev.bourse.web.view;

import org.jspecify.annotations.NullMarked;
