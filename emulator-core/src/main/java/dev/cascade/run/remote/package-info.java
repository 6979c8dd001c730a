/** Gives whole runs, or shares of a run's hosts, to other JVMs. */
@NullMarked
package dev.cascade.run.remote;

import org.jspecify.annotations.NullMarked;
