/** Results as text for a terminal: tables, figures, summaries, progress. */
@NullMarked
package dev.cascade.cli.text;

import org.jspecify.annotations.NullMarked;
