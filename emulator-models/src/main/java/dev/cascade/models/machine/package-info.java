/**
 * Programs that run on a machine, their interface to their launcher, and their requests to the init
 * system. A program depends on neither systemd nor docker.
 */
@NullMarked
package dev.cascade.models.machine;

import org.jspecify.annotations.NullMarked;
