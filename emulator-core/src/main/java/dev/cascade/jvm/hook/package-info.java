/**
 * Rewrites the JDK and programs so that they call hooks; no API. It knows the hooks only from their
 * annotations.
 */
@NullMarked
package dev.cascade.jvm.hook;

import org.jspecify.annotations.NullMarked;
