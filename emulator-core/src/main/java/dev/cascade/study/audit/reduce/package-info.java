/** Cuts and thins a large system. */
@NullMarked
package dev.cascade.study.audit.reduce;

import org.jspecify.annotations.NullMarked;
