/** Breaks the rule for the life cycle of programs on purpose. */
@NullMarked
package dev.cascade.models.trespass.program;

import org.jspecify.annotations.NullMarked;
