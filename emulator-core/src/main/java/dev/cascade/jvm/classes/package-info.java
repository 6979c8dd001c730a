/** Loads a program's classes, anew for each process or once for all; no API. */
@NullMarked
package dev.cascade.jvm.classes;

import org.jspecify.annotations.NullMarked;
