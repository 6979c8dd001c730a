/** The sockets, names and interfaces of JVM programs, below the JDK's own classes. No API. */
@NullMarked
package dev.cascade.jvm.net;

import org.jspecify.annotations.NullMarked;
