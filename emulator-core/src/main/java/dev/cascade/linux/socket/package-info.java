/** The sockets of each family. No API. */
@NullMarked
package dev.cascade.linux.socket;

import org.jspecify.annotations.NullMarked;
