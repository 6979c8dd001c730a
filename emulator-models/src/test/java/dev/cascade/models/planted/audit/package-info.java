/** Generates systems with a known weakness, and scores audits of them. */
@NullMarked
package dev.cascade.models.planted.audit;

import org.jspecify.annotations.NullMarked;
