/** Names the messages in programs' TCP streams, for diagrams and the fault search; no API. */
@NullMarked
package dev.cascade.os.decode;

import org.jspecify.annotations.NullMarked;
