package dev.cascade.scenario;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Further keys of {@link Timing}. */
record TimingExtras(
    @JsonPropertyDescription(
            "Time between two values of a series in metrics.csv and metrics.om, to keep these files small. It changes no result, and export still writes every tick. If absent or shorter than the sampling, they have every tick.")
        @Nullable Duration metricFilesStep) {
  static final String METRIC_FILES_STEP = "metricFilesStep";
}
