/**
 * A cluster that allocates shares of work to services: sessions, a versioned allocation replicated
 * across instances, and the workers that change it. Sparta's authors have published only one
 * post-mortem; everything else is omitted or guessed, see docs/incidents/models/sparta.md.
 */
@NullMarked
package dev.cascade.models.sparta;

import org.jspecify.annotations.NullMarked;
