package dev.cascade.models.classifier;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Result of one read of the classifier file. */
enum ReadingVerdict {
  /** A completely written file. */
  WHOLE,
  /** Invalid YAML or an empty file, which the reader detects. */
  UNPARSABLE,
  /** A partial file that parses and would move no traffic. */
  HARMLESS,
  /** A partial file that parses and would move traffic away from the correct nodes. */
  HARMFUL;

  /**
   * Judges one reading.
   *
   * @param text empty if the file could not be opened
   * @param whole whether the text is a completely written file
   * @param serving the nodes that should receive the service's traffic
   */
  static ReadingVerdict of(
      Optional<String> text, boolean whole, String service, Collection<String> serving) {
    if (whole) {
      return WHOLE;
    }
    Optional<Classification> read = text.flatMap(Classification::parse);
    if (read.isEmpty()) {
      return UNPARSABLE;
    }
    return read.get().wouldMove(service, serving) > 0 ? HARMFUL : HARMLESS;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
