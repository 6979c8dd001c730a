package dev.cascade.trespass.circle;

import dev.cascade.trespass.circle.below.Lower;

/** Uses the package below its own, which uses it in turn. */
public interface Upper {
  Lower lower();
}
