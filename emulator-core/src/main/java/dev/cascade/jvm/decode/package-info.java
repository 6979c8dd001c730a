/** The API for naming the messages of a further protocol, for programs of any kind. */
@NullMarked
package dev.cascade.jvm.decode;

import org.jspecify.annotations.NullMarked;
