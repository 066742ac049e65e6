/** What the build runs before it compiles the platform. The contract flows in, and Java sources flow out. */
package dev.bourse.platform.generator;
