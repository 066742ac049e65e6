/** The rules that compare Redis with a local copy. They decide whether Redis has lost a change, and merge the two. */
@NullMarked
package dev.bourse.platform.redis.merge;

import org.jspecify.annotations.NullMarked;
