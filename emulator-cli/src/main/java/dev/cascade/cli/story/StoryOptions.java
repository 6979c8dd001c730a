package dev.cascade.cli.story;

import dev.cascade.cli.process.UsageException;
import dev.cascade.run.Shell;
import dev.cascade.study.story.StoryLoop;
import dev.cascade.study.story.StoryTerms;
import dev.cascade.study.story.state.Approvals;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a story that {@code @AtEachStep} and JUnit's parameters are in a test. */
public final class StoryOptions {
  private static final String DEFAULT_FAULTS =
      "kill,lost-request,lost-reply,delay,outage,http-503,sigterm";

  @Option(
      names = "--of",
      required = true,
      split = ",",
      paramLabel = "NAME",
      description = "The entries or hosts whose messages, writes and syncs are the steps.")
  List<String> programs = new ArrayList<>();

  @Option(
      names = "--repeatable",
      description =
          "Sends a failed request again, and then expects only the state without a fault.")
  boolean isRepeatable;

  @Option(
      names = "--first-start",
      description =
          "Also gives faults to the first start, such as its migrations. It needs no request.")
  public boolean isOfFirstStart;

  @Option(
      names = "--short",
      description = "Tries only the points at and right after lasting changes.")
  boolean isShort;

  @Option(
      names = "--point",
      paramLabel = "POINTS",
      description = "Tries only these points, each alone: 2,5-9, or a part of their names.")
  @Nullable String points;

  @Option(names = "--alone", description = "Lets no points share a run.")
  boolean isAlone;

  @Option(
      names = "--faults",
      paramLabel = "FAULTS",
      description =
          "Some of "
              + "kill, lost-request, lost-reply, delay, outage, http-503, sigterm and power-cut. Default: all but the last.")
  String faults = DEFAULT_FAULTS;

  @Option(
      names = "--delay-up-to",
      paramLabel = "TIME",
      description = "Longest delay of a message. Default: ${DEFAULT-VALUE}.")
  String delay = StoryTerms.DELAY;

  @Option(
      names = "--hold-up-to",
      paramLabel = "TIME",
      description = "Longest hold of one of two attempts. Default: ${DEFAULT-VALUE}.")
  String hold = StoryTerms.HOLD;

  @Option(
      names = "--outage-for",
      paramLabel = "TIME",
      description = "Length of a peer's outage. Default: ${DEFAULT-VALUE}.")
  String outage = StoryTerms.OUTAGE;

  @Option(
      names = "--look-ahead",
      paramLabel = "TIME",
      description = "Time in which late work is looked for. Default: ${DEFAULT-VALUE}.")
  String lookAhead = StoryTerms.LOOK_AHEAD;

  @Option(names = "--no-end-states", description = "Lets only the script's own check judge.")
  boolean ignoresStates;

  public StoryLoop.Selection selection() {
    return new StoryLoop.Selection(points, isShort, isAlone);
  }

  public StoryTerms terms(Approvals approvals) {
    try {
      return new StoryTerms(
          programs,
          Stream.of(faults.split(",", -1))
              .flatMap(one -> StoryTerms.kindsOf(one.strip().toLowerCase(Locale.ROOT)).stream())
              .toList(),
          "",
          isOfFirstStart,
          StoryTerms.faultTime("--delay-up-to", delay),
          StoryTerms.faultTime("--hold-up-to", hold),
          StoryTerms.faultTime("--outage-for", outage),
          StoryTerms.lookAhead("--look-ahead", lookAhead),
          !ignoresStates,
          isRepeatable,
          approvals);
    } catch (IllegalArgumentException wrong) {
      throw new UsageException(String.valueOf(wrong.getMessage()));
    }
  }

  /** Those on which the points depend, with a space before each. */
  public String typed() {
    return " --of "
        + Shell.quoted(String.join(",", programs))
        + (isRepeatable ? " --repeatable" : "")
        + (isOfFirstStart ? " --first-start" : "")
        + typed("--faults", faults, DEFAULT_FAULTS)
        + typed("--delay-up-to", delay, StoryTerms.DELAY)
        + typed("--hold-up-to", hold, StoryTerms.HOLD)
        + typed("--outage-for", outage, StoryTerms.OUTAGE)
        + typed("--look-ahead", lookAhead, StoryTerms.LOOK_AHEAD)
        + (ignoresStates ? " --no-end-states" : "");
  }

  private static String typed(String option, String value, String usual) {
    return value.equals(usual) ? "" : " " + option + " " + Shell.quoted(value);
  }
}
