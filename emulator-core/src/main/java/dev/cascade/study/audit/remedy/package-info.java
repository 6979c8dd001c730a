/** Searches for the changes that end an outage. */
@NullMarked
package dev.cascade.study.audit.remedy;

import org.jspecify.annotations.NullMarked;
