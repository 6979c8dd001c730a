package dev.cascade.importer;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.stack.Found;

/** Applies the stated processes and threads to the models that lack one of the two. */
final class StatedSlots {
  /** The most processes that a worker's model has; also the bound of a group's members. */
  private static final int MAX_PROCESSES = 1000;

  private StatedSlots() {}

  private static long count(Service service, String key, int otherwise) {
    Keys.Setting given = service.statedSlots.get(key);
    return given != null && given.value() instanceof Integer count ? count : otherwise;
  }

  /** Makes each thread a member of the group. Slots that stay are refused later. */
  static void applyToConsumer(Draft draft, Service service) {
    long each = count(service, "workers", 1) * count(service, "threads", 1);
    int replicas = Math.max(1, service.replicas());
    if (Model.of(service) != Model.CONSUMER
        || each > MAX_PROCESSES / replicas
        || (each > 1 && service.deployment.get("hpa") != null)) {
      return;
    }
    service.statedSlots.remove("workers");
    service.statedSlots.remove("threads");
    if (each > 1) {
      service.deployment.state(
          "replicas", new Keys.Setting(replicas * (int) each, Origin.STRUCTURE));
      draft.note(
          Draft.Note.Kind.GAP,
          "",
          "Each of the %d threads of %s is a replica here: it needs a partition, has its own CPU and pools, and fails alone.",
          each,
          Shown.name(service.name));
    }
  }

  /** A worker's model has one process, or one for each thread. */
  static void applyToWorker(Draft draft, ServerLimits limits) {
    Service service = limits.service;
    Keys.Setting given = service.statedSlots.get("workers");
    if (given == null || Model.of(service) != Model.WORKER) {
      return;
    }
    Found stack = service.config.get("preset") == null ? null : limits.program;
    long each =
        count(
            service,
            "threads",
            stack == null || "true".equals(stack.usual("prefork")) ? 1 : stack.count("threads"));
    int all = (int) Math.min(Integer.MAX_VALUE, count(service, "workers", 1) * each);
    boolean isForked = each == 1 && all <= MAX_PROCESSES;
    service.config.state(
        "threads", new Keys.Setting(all, each == 1 ? given.origin() : Origin.STRUCTURE));
    service.config.put("prefork", isForked, Origin.STRUCTURE);
    if (!isForked && all > each) {
      draft.note(
          Draft.Note.Kind.GAP,
          given.origin().place(),
          "The processes of %s are one here, whose %d threads share each pool. Maybe state their sum as pool?",
          Shown.name(service.name),
          all);
    }
  }
}
