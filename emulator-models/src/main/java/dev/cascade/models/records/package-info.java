/** Log lines, records and messages shared by log agents, streams and their readers. */
@NullMarked
package dev.cascade.models.records;

import org.jspecify.annotations.NullMarked;
