/** The files, pipes and mounts of a Linux program. No API. */
@NullMarked
package dev.cascade.linux.file;

import org.jspecify.annotations.NullMarked;
