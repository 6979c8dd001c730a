/**
 * The parts of a host that need no actors: cores, quotas, disks, metrics, boot templates, the
 * directory.
 */
@NullMarked
package dev.cascade.engine.host;

import org.jspecify.annotations.NullMarked;
