/** Options and arguments that several commands share. */
@NullMarked
package dev.cascade.cli.option;

import org.jspecify.annotations.NullMarked;
