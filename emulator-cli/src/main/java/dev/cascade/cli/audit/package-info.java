/** An audit as text and files. */
@NullMarked
package dev.cascade.cli.audit;

import org.jspecify.annotations.NullMarked;
