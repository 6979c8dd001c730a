package dev.cascade.models.kinesis;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Position in a stream at which an application without checkpoints begins. */
public enum InitialPosition {
  /** Only records that arrive after the application starts. */
  LATEST,
  /** The oldest record that the stream still has. */
  @JsonProperty("trim-horizon")
  TRIM_HORIZON
}
