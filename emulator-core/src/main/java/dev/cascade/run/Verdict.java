package dev.cascade.run;

import java.util.Locale;

/** Whether a run was as expected. */
public enum Verdict {
  /** The run matches the scenario's expectations, which may include an outage. */
  PASS,
  /** A property or timeline entry deviates from its expected result. */
  FAIL,
  /** It could not be judged, or would have passed but for a fault that reached nothing. */
  INCONCLUSIVE;

  /** The name used in files and output. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
