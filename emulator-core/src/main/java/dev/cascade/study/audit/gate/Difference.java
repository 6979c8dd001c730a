package dev.cascade.study.audit.gate;

import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.result.RemedyPatch;
import dev.cascade.study.audit.result.SettingKind;
import dev.cascade.study.audit.system.Part;
import org.jspecify.annotations.Nullable;

/**
 * A setting that a part has with another value than in the baseline.
 *
 * @param key its keys within the part, without the names of items; those of calls begin with call
 * @param callee the label of the part that its call or route asks; null unless it belongs to one
 * @param before the old value in the syntax of a file; empty if there was none, and a mask for a
 *     value of a real program
 */
public record Difference(
    Part part, String key, @Nullable String callee, Setting setting, String before, String after) {
  public SettingKind kind() {
    return SettingKind.of(setting);
  }

  String name() {
    return "%s of %s%s"
        .formatted(
            key.replaceFirst("^(call|routes)\\.", ""),
            part.label(),
            callee == null ? "" : " for " + callee);
  }

  public String words() {
    boolean isUnstated = !after.isEmpty() && setting.isGuess();
    return "%s: %s → %s%s"
        .formatted(
            name(),
            RemedyPatch.shown(before),
            RemedyPatch.shown(after),
            isUnstated ? " (unless set elsewhere)" : "");
  }

  /** Whether it only follows from other settings, as what a probe asks does from its path. */
  boolean isDerived() {
    return key.endsWith(".asks");
  }

  /** The change that undoes it. */
  String reversal() {
    return before.isEmpty()
        ? "remove " + name()
        : "put %s back to %s".formatted(name(), RemedyPatch.shown(before));
  }
}
