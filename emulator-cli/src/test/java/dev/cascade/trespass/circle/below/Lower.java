package dev.cascade.trespass.circle.below;

import dev.cascade.trespass.circle.Upper;

/** Closes a circle with the package above its own. */
public interface Lower {
  Upper upper();
}
