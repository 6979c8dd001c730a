/** Statistics of schedule searches, and shrinking of failing scenarios. */
@NullMarked
package dev.cascade.cli.explore;

import org.jspecify.annotations.NullMarked;
