package dev.cascade.study.audit.experiment;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/** The kinds of findings, the most surprising first. */
public enum Kind {
  /** The outage outlasts its trigger. */
  @JsonProperty("metastable")
  METASTABLE,
  /** It harms requests that never use the faulty part. */
  @JsonProperty("spreads")
  SPREADS,
  /** It harms those who depend on the faulty part, while the fault lasts. */
  @JsonProperty("direct")
  DIRECT;

  /** The name in JSON, ids and tags. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The adjective in sentences. */
  public String label() {
    return this == SPREADS ? "cascading" : word();
  }
}
