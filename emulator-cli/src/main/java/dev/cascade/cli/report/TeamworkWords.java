package dev.cascade.cli.report;

import dev.cascade.random.DurationText;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.RunInfo;
import dev.cascade.run.result.RunInfo.Jvm;
import dev.cascade.run.result.RunInfo.LostJvm;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Describes how several JVMs shared a run. */
public final class TeamworkWords {

  private TeamworkWords() {}

  /** A line for each JVM, and for each that was lost; empty if one ran all. */
  public static List<String> of(RunResult result) {
    return of(Jvm.of(result), LostJvm.of(result));
  }

  static List<String> of(RunInfo about) {
    return of(about.jvms(), about.lostJvms());
  }

  private static List<String> of(List<Jvm> jvms, @Nullable List<LostJvm> losses) {
    List<String> lines = new ArrayList<>();
    for (Jvm jvm : jvms) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%s: %,d %s, %,d events%s%s",
              jvm.name(),
              jvm.hosts(),
              jvm.hosts() == 1 ? "host" : "hosts",
              jvm.events(),
              sent(jvm),
              waited(jvm, jvms)));
    }
    for (LostJvm loss : losses == null ? List.<LostJvm>of() : losses) {
      lines.add(
          "lost at %s: %s The run was repeated up to there in %s."
              .formatted(
                  DurationText.brief(loss.at()),
                  loss.reason(),
                  Amounts.span(loss.repeatedSeconds())));
    }
    return lines;
  }

  private static String sent(Jvm jvm) {
    if (jvm.bytes() == 0) {
      return "";
    }
    return String.format(
        Locale.ROOT,
        " in %,d windows, sent %,d parcels in %s",
        jvm.windows(),
        jvm.parcels(),
        Amounts.brief((double) jvm.bytes(), "B"));
  }

  private static BigDecimal waitedSeconds(Jvm jvm) {
    return jvm.waitedSeconds().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  /** Describes a JVM's total wait and the JVM that it waited for longest. */
  private static String waited(Jvm jvm, List<Jvm> jvms) {
    if (waitedSeconds(jvm).signum() == 0) {
      return "";
    }
    int longest = jvm.waitedSeconds().indexOf(Collections.max(jvm.waitedSeconds()));
    return ", waited %s, longest for %s"
        .formatted(
            Amounts.span(waitedSeconds(jvm)),
            longest < jvms.size() ? jvms.get(longest).name() : "another");
  }
}
