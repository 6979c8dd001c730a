/** The calls on descriptors of any kind, and on sockets. No API. */
@NullMarked
package dev.cascade.linux.io;

import org.jspecify.annotations.NullMarked;
