/**
 * The sockets, addresses and names of a host, for all kinds of real program; no API.
 *
 * <p>Calls never block. They throw {@code Errno.Failure} for an error of Linux, and {@link
 * NotEmulatedException} for a refusal. They use the engine, so they belong in a turn of the calling
 * process; only plain queries, such as {@link IpSocket#events}, may run anywhere.
 */
@NullMarked
package dev.cascade.os.net;

import org.jspecify.annotations.NullMarked;
