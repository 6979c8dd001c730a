package dev.cascade.models.balancer;

/** Selects the hosts that least-request compares; names follow Envoy. */
public enum SelectionMethod {
  /** Compares {@code choiceCount} random hosts, drawn with replacement. */
  N_CHOICES,
  /** Compares all hosts and breaks ties at random. */
  FULL_SCAN
}
