package dev.cascade.models.gossip;

import java.util.Locale;

/** State of a member, as another one sees it. */
enum State {
  /** The member answers probes, or is reported alive. */
  ALIVE,
  /** It did not answer a probe; it is declared dead unless it refutes that in time. */
  SUSPECT,
  /** It was declared dead, or has left. */
  DEAD;

  /** Its name in metrics. */
  final String word = name().toLowerCase(Locale.ROOT);
}
