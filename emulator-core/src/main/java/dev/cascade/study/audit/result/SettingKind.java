package dev.cascade.study.audit.result;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.cascade.node.Meaning;
import dev.cascade.scenario.graph.Setting;
import java.util.List;
import java.util.Locale;

/** The kinds of setting that a comparison tells apart. */
public enum SettingKind {
  PROBE,
  PRE_STOP,
  ROLLOUT,
  RETRIES,
  TIMEOUT,
  WORKERS,
  POOL,
  CPU_LIMIT,
  REPLICAS,
  HPA,
  OTHER;

  @JsonValue
  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** A limit counts if it is the part's own or its call's, and not that of a sidecar or a job. */
  public static SettingKind of(Setting setting) {
    if (setting.isIn(Meaning.PROBE) || setting.isIn(Meaning.ROLLOUT)) {
      return setting.isIn(Meaning.PROBE) ? PROBE : ROLLOUT;
    }
    List<Meaning> groups = setting.groups().stream().map(Setting::meaning).toList();
    return switch (setting.meaning()) {
      case TIMEOUT, TIME_LIMIT -> TIMEOUT;
      case SHUTDOWN -> PRE_STOP;
      case AUTOSCALING -> HPA;
      case RETRIES ->
          groups.contains(Meaning.OTHER) && !groups.contains(Meaning.CALLS) ? OTHER : RETRIES;
      case POOL -> groups.isEmpty() || groups.contains(Meaning.CALLS) ? POOL : OTHER;
      case SLOTS -> groups.isEmpty() ? WORKERS : OTHER;
      case REPLICAS -> groups.isEmpty() ? REPLICAS : OTHER;
      case CORES -> groups.equals(List.of(Meaning.LIMITS, Meaning.RESOURCES)) ? CPU_LIMIT : OTHER;
      default -> OTHER;
    };
  }
}
