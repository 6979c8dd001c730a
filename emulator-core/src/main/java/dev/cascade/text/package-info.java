/** Decodes files, wraps lines and escapes markup. Not API. */
@NullMarked
package dev.cascade.text;

import org.jspecify.annotations.NullMarked;
