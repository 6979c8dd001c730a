/** The hooks that put the JDK's sockets, names and interfaces on {@code os.net}. No API. */
@NullMarked
package dev.cascade.jvm.net;

import org.jspecify.annotations.NullMarked;
