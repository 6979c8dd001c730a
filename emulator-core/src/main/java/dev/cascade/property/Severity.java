package dev.cascade.property;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The effect on the run of a deviation from the expected verdict. */
public enum Severity {
  /** The run fails. */
  @JsonProperty("error")
  ERROR,
  /** The deviation is reported, and the run passes. */
  @JsonProperty("warn")
  WARN
}
