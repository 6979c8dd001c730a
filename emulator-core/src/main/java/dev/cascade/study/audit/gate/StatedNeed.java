package dev.cascade.study.audit.gate;

import dev.cascade.node.PathPattern;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Part;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What files, facts or measurements say that a part needs. A first limit is held against it.
 *
 * @param amount seconds or bytes; 0 if nothing is stated
 * @param source where it is stated, in brackets after a space
 */
record StatedNeed(double amount, String source) {
  static final StatedNeed NONE = new StatedNeed(0, "");

  /** The greater of this and a setting, if that is stated. */
  StatedNeed or(Setting setting, double other, String name) {
    return Differences.isStated(setting) && Double.isFinite(other) && other > amount
        ? new StatedNeed(
            other,
            " (%s is %s)"
                .formatted(name, setting.text().isEmpty() ? Timetable.text(other) : setting.text()))
        : this;
  }

  /** The longest work of some parts for a path, or for any, or the longest wait for their calls. */
  static StatedNeed ofAnswer(List<Part> parts, @Nullable String path, List<CallSite> calls) {
    StatedNeed need = NONE;
    for (Setting operation : parts.stream().flatMap(part -> part.operations().stream()).toList()) {
      if (path == null || PathPattern.matches(operation.route(), path)) {
        for (Setting time : List.of(operation.get(Key.CPU), operation.get(Key.HOLD))) {
          need = need.or(time, time.meanSeconds(), "its stated work");
        }
      }
    }
    for (CallSite call : calls) {
      if (!call.get(Key.AWAIT).text().equals("false")) {
        need = need.or(call.get(Key.TIMEOUT), call.timeoutSeconds(), "the timeout " + call.words());
      }
    }
    return need;
  }
}
