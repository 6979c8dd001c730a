package dev.cascade.models.failover;

import dev.cascade.models.classifier.Classification;
import dev.cascade.models.ingestion.Page;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the automation's events and metrics, and pages operators. */
final class AutomationLog {
  static final List<EventInfo> EVENTS =
      List.of(
          new EventInfo("check-started", List.of(), "The automation started a check of its nodes."),
          new EventInfo(
              "classifier-loaded",
              List.of("profile", "candidates", "serving", "usual"),
              "A check read the classifier: the service's profile, the number of candidates for it,"
                  + " how many of the nodes that serve now are among them, and whether they are those of the run's start."),
          new EventInfo(
              "check-failed",
              List.of("reason"),
              "A check ended without moves: unreadable, readings-differ, no-routes, no-candidates"
                  + " or too-many-moves."),
          new EventInfo(
              "batch-started",
              List.of("moves", "back"),
              "The automation started to move addresses; back, if all return to the usual candidates from other nodes."),
          new EventInfo(
              "batch-resumed",
              List.of("moves"),
              "The automation resumed an unfinished batch after a restart."),
          new EventInfo(
              "vip-failed-over",
              List.of("vip", "from", "to"),
              "The provider moved an address to another node."),
          new EventInfo(
              "vip-not-moved", List.of("vip", "status"), "The provider did not move an address."),
          new EventInfo(
              "batch-ended",
              List.of("moved"),
              "A batch ended after this number of moved addresses."),
          new EventInfo(
              "batch-abandoned",
              List.of(),
              "The automation allowed a restart during a batch that it will not resume, so no page reports its end."),
          new EventInfo(
              "probe-failed",
              List.of("vip"),
              "The first moved address did not answer. The automation moves it back."),
          new EventInfo(
              "restart-refused",
              List.of("jobs"),
              "The automation refused a restart because this number of jobs runs."),
          new EventInfo(
              "automation-stopped", List.of(), "The automation's process ended for a restart."),
          new EventInfo(
              "automation-started",
              List.of(),
              "The automation's process runs again after a restart."));

  static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.counter(
              "automation_checks_total",
              "Checks by result: done, moved, or the reason of a failure.",
              "automation",
              "result"),
          MetricInfo.counter(
              "automation_moves_total",
              "Moved addresses, including those that led to the node already.",
              "automation"));

  private final Env<?> env;
  private final @Nullable Address pager;
  private final List<String> usual;

  AutomationLog(Env<?> env, @Nullable Address pager, List<String> usual) {
    this.env = env;
    this.pager = pager;
    this.usual = usual;
  }

  void checkStarted() {
    env.event("check-started");
  }

  void loaded(
      Classification classification,
      String service,
      List<String> candidates,
      Collection<Address> routes) {
    long serving =
        routes.stream().map(Address::host).distinct().filter(candidates::contains).count();
    env.event(
        "classifier-loaded",
        "profile",
        classification.profileOf(service),
        "candidates",
        Integer.toString(candidates.size()),
        "serving",
        Long.toString(serving),
        "usual",
        String.valueOf(candidates.equals(usual)));
  }

  void checkFailed(String reason) {
    env.event("check-failed", "reason", reason);
    checked(reason);
  }

  void checkDone() {
    checked("done");
  }

  private void checked(String result) {
    env.metrics()
        .counter("automation_checks_total", "automation", env.host().entry(), "result", result)
        .increment();
  }

  void batchStarted(List<Plan.Move> moves) {
    boolean isBack =
        moves.stream().allMatch(move -> usual.contains(move.to()) && !usual.contains(move.from()));
    env.event(
        "batch-started", "moves", Integer.toString(moves.size()), "back", String.valueOf(isBack));
    checked("moved");
  }

  void batchResumed(int moves) {
    env.event("batch-resumed", "moves", Integer.toString(moves));
  }

  void moved(Plan.Move move) {
    env.event("vip-failed-over", "vip", move.vip(), "from", move.from(), "to", move.to());
    env.metrics().counter("automation_moves_total", "automation", env.host().entry()).increment();
  }

  void notMoved(Plan.Move move, int status) {
    env.event("vip-not-moved", "vip", move.vip(), "status", Integer.toString(status));
  }

  void batchEnded(int moved) {
    env.event("batch-ended", "moved", Integer.toString(moved));
  }

  void probeFailed(Plan.Move move) {
    env.event("probe-failed", "vip", move.vip());
  }

  /** Pages operators, if a pager is configured. */
  void page(String reason) {
    if (pager != null) {
      env.send(pager, new Page(reason));
    }
  }
}
