package dev.cascade.study.sweep;

/**
 * One value of a varied setting.
 *
 * @param text the value in scenario file syntax: {@code 2/s}
 * @param value the value in base units (per second, seconds, bytes, bits per second, percent), or
 *     its list index if not numeric
 */
public record SweptValue(String text, double value) {
  @Override
  public String toString() {
    return text;
  }
}
