package dev.cascade.engine.check;

import dev.cascade.text.ValueText;
import java.util.List;

/**
 * The states that explain why a condition is false, oldest first.
 *
 * @param guilty those that make it false; if they cannot be told, the latest that it read
 * @param omitted the number of earlier ones that belong to them
 * @param context the latest ones of the types that it is also false without: it may miss one there
 */
public record Evidence(List<PublishedState> guilty, int omitted, List<PublishedState> context) {
  /** A sentence, followed by a line for each state. */
  String words(String sentence) {
    StringBuilder text = new StringBuilder(sentence);
    if (omitted > 0) {
      text.append("\n  (earlier states not shown: ").append(omitted).append(')');
    }
    guilty.forEach(state -> text.append("\n  ").append(state.words(guilty)));
    if (guilty.size() > 1) {
      ValueText.Elements elements =
          ValueText.elements(guilty.stream().map(state -> state.value().toString()).toList());
      if (elements.isOverlap()) {
        text.append("\nCommon elements: ")
            .append(PublishedState.cut(String.join(", ", elements.common())));
      }
      if (!elements.common().isEmpty() && !elements.differing().isEmpty()) {
        text.append("\nDiffering elements: ")
            .append(PublishedState.cut(String.join(", ", elements.differing())));
      }
    }
    if (!context.isEmpty()) {
      text.append("\nThe latest of the other states that it read:");
    }
    context.forEach(state -> text.append("\n  ").append(state.words(context)));
    return text.toString();
  }
}
