package dev.cascade.trespass;

import dev.cascade.models.systemd.StartLimit;

/** Depends on a package that serves the incidents alone. */
interface UsesAClosedPackage {
  StartLimit limit();
}
