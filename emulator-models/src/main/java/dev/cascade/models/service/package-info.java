/**
 * A server that answers HTTP requests with n threads behind one bounded queue. Each request uses
 * CPU, waits, and then calls other services. {@code Handler} runs its endpoints and jobs, and those
 * of workers and consumers. Bodies have a size but no content.
 */
@NullMarked
package dev.cascade.models.service;

import org.jspecify.annotations.NullMarked;
