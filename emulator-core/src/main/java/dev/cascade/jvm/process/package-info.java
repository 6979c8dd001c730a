/** An emulated JVM with its threads, monitors and static fields; no API. */
@NullMarked
package dev.cascade.jvm.process;

import org.jspecify.annotations.NullMarked;
