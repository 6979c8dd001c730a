/**
 * Runs unchanged Linux programs. The real Linux gives them memory and a CPU; time, chance, files,
 * sockets, processes and signals are emulated here. A call has its real result, or ends the run
 * without a verdict. No API.
 */
@NullMarked
package dev.cascade.linux;

import org.jspecify.annotations.NullMarked;
