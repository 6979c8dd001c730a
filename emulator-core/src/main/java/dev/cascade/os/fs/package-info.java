/** A file system in memory that answers as Linux, and survives a crash as ext4; no API. */
@NullMarked
package dev.cascade.os.fs;

import org.jspecify.annotations.NullMarked;
