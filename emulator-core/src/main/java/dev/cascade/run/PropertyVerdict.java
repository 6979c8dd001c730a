package dev.cascade.run;

import dev.cascade.property.Conclusion;
import dev.cascade.property.Expectation;
import dev.cascade.property.PropertyResult;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Result;
import dev.cascade.property.Severity;
import dev.cascade.random.DurationText;
import java.util.List;

/**
 * A property's actual and expected result.
 *
 * @param spec the property as its author wrote it
 * @param result the actual result
 * @param expected the expected result in this scenario variant
 * @param conclusion whether the two agree, as far as one run can tell
 * @param thresholds results of its thresholds, if it has any
 */
public record PropertyVerdict(
    PropertySpec spec,
    PropertyResult result,
    Expectation expected,
    Conclusion conclusion,
    List<ThresholdVerdict> thresholds) {
  public PropertyVerdict {
    thresholds = List.copyOf(thresholds);
  }

  /** The property's name. */
  public String name() {
    return spec.name();
  }

  /** Whether there was nothing to judge, as the steps that it waits for are switched off. */
  public boolean isSkipped() {
    return expected.isSkipped() && result.result() == Result.UNKNOWN;
  }

  /** The result for display: the name of the {@link Result}, or "skipped". */
  public String word() {
    return isSkipped() ? "skipped" : result.result().word();
  }

  /** Whether this property affects the run's verdict; warnings do not. */
  public boolean counts() {
    return spec.severity() != Severity.WARN;
  }

  /** Its name and result, for the message of a failure. */
  public String line() {
    StringBuilder line = new StringBuilder(name()).append(": ").append(result().result().word());
    if (result().firstViolation() != null) {
      line.append(" first at ").append(DurationText.instant(result().firstViolation()));
    }
    if (result().measured() != null) {
      line.append(", measured ").append(result().measured());
    }
    if (result().reason() != null) {
      line.append(", ").append(result().reason());
    }
    return line.toString();
  }
}
