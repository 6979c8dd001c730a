package dev.cascade.study.story.state;

import dev.cascade.text.Masking;
import java.util.List;
import java.util.stream.Collectors;

/** An end state that is not expected. Its texts show no secret. */
public record Difference(Kind kind, List<String> lines) {
  /** The outcome of the request, and what the state is compared with. */
  public enum Kind {
    CONFIRMED("confirmed, but unlike the run without a fault"),
    UNCONFIRMED("not confirmed, and unlike the run without a fault"),
    UNCONFIRMED_WITH_TRACES("not confirmed, but unlike the state before it"),
    LEFT_OVER("a later request has another effect"),
    STOPPED("a later request lacks its effect");

    public final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  public Difference {
    lines = lines.stream().map(Difference::printable).toList();
  }

  /** YAML takes no control characters, and breaks lines at several others. */
  static String printable(String text) {
    return Masking.masked(text).replaceAll("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\uFFFE\\uFFFF]", " ");
  }

  /** Its heading, and its lines below that. */
  public String text() {
    return lines.stream().collect(Collectors.joining("\n  ", kind.words + "\n  ", ""));
  }
}
