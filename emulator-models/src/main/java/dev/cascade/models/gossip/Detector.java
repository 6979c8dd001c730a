package dev.cascade.models.gossip;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The Lifeguard extensions (arXiv 1707.00788) that an agent adds to SWIM. */
public enum Detector {
  /** Plain SWIM: the suspicion timeout is fixed. */
  @JsonProperty("swim")
  SWIM(false, false, false),
  /** An agent that gets few answers waits longer for them. */
  @JsonProperty("lha-probe")
  LHA_PROBE(true, false, false),
  /** The suspicion timeout shrinks as other members confirm the suspicion. */
  @JsonProperty("lha-suspicion")
  LHA_SUSPICION(false, true, false),
  /** A ping tells a suspected member that it is suspected. */
  @JsonProperty("buddy")
  BUDDY(false, false, true),
  /** All three, as memberlist has them. */
  @JsonProperty("lifeguard")
  LIFEGUARD(true, true, true);

  final boolean adaptsProbes;
  final boolean adaptsSuspicion;
  final boolean tellsSuspects;

  Detector(boolean adaptsProbes, boolean adaptsSuspicion, boolean tellsSuspects) {
    this.adaptsProbes = adaptsProbes;
    this.adaptsSuspicion = adaptsSuspicion;
    this.tellsSuspects = tellsSuspects;
  }
}
