package dev.cascade.run.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The same run with a mitigation.
 *
 * @param mitigation its name
 * @param toll total impact with the mitigation
 * @param lasted duration of the incident; null if it lasted to the end of the run
 */
public record RemedyResult(
    String mitigation, Toll toll, @JsonProperty("lastedSeconds") @Nullable Duration lasted) {}
