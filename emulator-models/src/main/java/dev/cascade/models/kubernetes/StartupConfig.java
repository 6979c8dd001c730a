package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.random.DurationDistribution;

/** Work of a program before it listens: a virtual machine that loads and compiles its classes. */
public record StartupConfig(
    @JsonPropertyDescription(
            "CPU time that the program needs before it listens, summed over all threads.")
        DurationDistribution cpu,
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription("Number of threads that share the work equally, 1 to 1000.")
        int threads) {
  /** Upper bound that catches typos; each thread is an actor. */
  private static final int MAX_THREADS = 1000;

  public StartupConfig {
    if (threads < 1 || threads > MAX_THREADS) {
      throw new IllegalArgumentException(
          "The threads (" + threads + ") of a startup must be 1 to " + MAX_THREADS + ".");
    }
  }
}
