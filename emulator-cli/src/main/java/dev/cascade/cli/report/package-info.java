/** Report pages for finished runs; each is a single file that works offline. */
@NullMarked
package dev.cascade.cli.report;

import org.jspecify.annotations.NullMarked;
