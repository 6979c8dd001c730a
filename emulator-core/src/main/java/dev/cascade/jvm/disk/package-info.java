/** Leads the JDK's file calls to the file system of the emulated host; no API. */
@NullMarked
package dev.cascade.jvm.disk;

import org.jspecify.annotations.NullMarked;
