/** Finds how late a mitigation still ends an outage. */
@NullMarked
package dev.cascade.study.rescue;

import org.jspecify.annotations.NullMarked;
