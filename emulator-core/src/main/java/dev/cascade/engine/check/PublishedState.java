package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.random.DurationText;
import dev.cascade.text.ValueText;
import java.time.Duration;
import java.util.List;

/** A state, with the process that published it. */
public record PublishedState(long timeNanos, Address process, Object value) {
  /** Characters of a value that are shown: three lines. */
  private static final int SHOWN_MAX = 200;

  /** One line for people. A long value is shown by where it differs from the others of its type. */
  String words(List<PublishedState> shown) {
    String text = value.toString();
    List<String> alike = textsOfItsType(shown);
    if (alike.stream().distinct().count() > 1
        && alike.stream().anyMatch(one -> one.length() > SHOWN_MAX)) {
      text = ValueText.beside(text, alike);
    }
    return "%s at %s: %s"
        .formatted(process, DurationText.instant(Duration.ofNanos(timeNanos)), cut(text));
  }

  private List<String> textsOfItsType(List<PublishedState> states) {
    return states.stream()
        .map(PublishedState::value)
        .filter(value.getClass()::isInstance)
        .map(Object::toString)
        .toList();
  }

  static String cut(String text) {
    return text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "…" : text;
  }
}
