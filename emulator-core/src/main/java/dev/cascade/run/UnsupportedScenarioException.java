package dev.cascade.run;

/** Thrown if a scenario needs a feature that this version cannot emulate. */
public final class UnsupportedScenarioException extends RuntimeException {
  public UnsupportedScenarioException(String message) {
    super(message);
  }
}
