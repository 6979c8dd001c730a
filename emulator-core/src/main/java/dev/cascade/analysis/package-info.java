/** What a scenario or one run says about a system: harm to users, saturation, capacity. */
@NullMarked
package dev.cascade.analysis;

import org.jspecify.annotations.NullMarked;
