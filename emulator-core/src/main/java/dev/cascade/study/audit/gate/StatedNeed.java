package dev.cascade.study.audit.gate;

import dev.cascade.node.PathPattern;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Part;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What files, facts or measurements say that a part needs. A first or tighter limit is held against
 * it.
 *
 * @param amount seconds or bytes; 0 if nothing is stated
 * @param source where it is stated, in brackets after a space
 * @param isComplete whether it is the whole time of an answer, and not only a part of that
 */
record StatedNeed(double amount, String source, boolean isComplete) {
  static final StatedNeed NONE = new StatedNeed(0, "", false);

  /** The greater of this and a setting, if that is stated. */
  StatedNeed or(Setting setting, double other, String name) {
    return Differences.isStated(setting) && Double.isFinite(other) && other > amount
        ? new StatedNeed(
            other,
            " (%s is %s)"
                .formatted(name, setting.text().isEmpty() ? Timetable.text(other) : setting.text()),
            false)
        : this;
  }

  /** Whether the old limit allowed it, and the new one does not. */
  boolean isCutOff(double old, double now) {
    return now < amount && amount < old;
  }

  /** The longest work of some parts for a path, or for any, or the longest wait for their calls. */
  static StatedNeed ofAnswer(List<Part> parts, @Nullable String path, List<CallSite> calls) {
    List<Setting> operations =
        parts.stream()
            .flatMap(part -> part.operations().stream())
            .filter(one -> path == null || PathPattern.matches(one.route(), path))
            .toList();
    List<CallSite> awaited =
        calls.stream().filter(call -> !call.get(Key.AWAIT).text().equals("false")).toList();
    double work = operations.stream().mapToDouble(StatedNeed::statedWork).max().orElse(0);
    StatedNeed need =
        work == 0
            ? NONE
            : new StatedNeed(
                work,
                " (its stated work is %s)".formatted(Timetable.text(work)),
                awaited.isEmpty()
                    && operations.stream()
                        .allMatch(one -> Differences.isStated(one.get(Key.HOLD))));
    for (CallSite call : awaited) {
      need = need.or(call.get(Key.TIMEOUT), call.timeoutSeconds(), "the timeout " + call.words());
    }
    return need;
  }

  private static double statedWork(Setting operation) {
    return Stream.of(operation.get(Key.CPU), operation.get(Key.HOLD))
        .filter(Differences::isStated)
        .mapToDouble(Setting::meanSeconds)
        .sum();
  }
}
