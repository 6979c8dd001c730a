/**
 * A user's asynchronous Java code on emulated hosts, and the detection of its calls that leave the
 * emulation (docs/adr/0016). Connection pools, TLS, request bodies and the code's CPU time are not
 * modeled.
 */
@NullMarked
package dev.cascade.models.code;

import org.jspecify.annotations.NullMarked;
