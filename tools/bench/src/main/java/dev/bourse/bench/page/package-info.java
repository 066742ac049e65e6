/** The benchmark of the page. It is a script in webroot, because it drives Chromium as the page's tests do. */
@NullMarked
package dev.bourse.bench.page;

import org.jspecify.annotations.NullMarked;
