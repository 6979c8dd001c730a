/**
 * A hosting provider's virtual addresses, and the slow, queued, rate-limited API that moves them
 * between a customer's hosts. Routing protocols are not modeled; a move takes the time that
 * providers state.
 */
@NullMarked
package dev.cascade.models.provider;

import org.jspecify.annotations.NullMarked;
