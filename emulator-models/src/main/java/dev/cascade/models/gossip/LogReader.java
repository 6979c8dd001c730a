package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.ProcessSpec;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Measures from all agents' logs how fast silent members were detected. It takes no part in the
 * protocol.
 */
final class LogReader extends AbstractBehavior<Report> {
  static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.histogram(
              "gossip_first_suspicion_seconds",
              "Time from a member's silence until another agent suspected it."),
          MetricInfo.histogram(
              "gossip_first_detection_seconds",
              "Time from a member's silence until another agent declared it dead."),
          MetricInfo.histogram(
              "gossip_full_dissemination_seconds",
              "Time from a member's silence until all agents that were not silent knew of its"
                  + " death."),
          MetricInfo.counter(
              "gossip_false_positives_total",
              "Members declared dead that were never silent, by the state of the agent: healthy or"
                  + " silent. Members behind a network cut count, too.",
              "at"));

  /** Members of the pool that were never silent. */
  private final Set<Address> healthy;

  private final Metrics.Histogram suspicion;
  private final Metrics.Histogram detection;
  private final Metrics.Histogram dissemination;
  private final Metrics.Counter falseAtHealthy;
  private final Metrics.Counter falseAtSilent;

  private final Map<Address, Silence> silences = new LinkedHashMap<>();

  private static final class Silence {
    final long sinceNanos;
    final Set<Address> knownTo = new LinkedHashSet<>();
    boolean isSuspected;
    boolean isDetected;

    Silence(long sinceNanos) {
      this.sinceNanos = sinceNanos;
    }
  }

  private LogReader(Env<Report> env, List<Address> members) {
    super(env.context());
    this.healthy = new LinkedHashSet<>(members);
    this.suspicion = env.metrics().histogram("gossip_first_suspicion_seconds");
    this.detection = env.metrics().histogram("gossip_first_detection_seconds");
    this.dissemination = env.metrics().histogram("gossip_full_dissemination_seconds");
    this.falseAtHealthy = env.metrics().counter("gossip_false_positives_total", "at", "healthy");
    this.falseAtSilent = env.metrics().counter("gossip_false_positives_total", "at", "silent");
  }

  static ProcessSpec<Report> spec(List<Address> members) {
    return ProcessSpec.of(env -> new LogReader(env, members));
  }

  @Override
  public Receive<Report> createReceive() {
    return newReceiveBuilder().onMessage(Report.class, this::onReport).build();
  }

  private Behavior<Report> onReport(Report report) {
    switch (report.what()) {
      case JOINED -> healthy.add(report.from());
      case LEFT -> healthy.remove(report.from());
      case SILENT -> {
        healthy.remove(report.from());
        silences.put(report.from(), new Silence(report.atNanos()));
      }
      case SUSPECTED, FAILED -> found(report);
    }
    return this;
  }

  private void found(Report report) {
    Silence silence = silences.get(report.about());
    if (silence != null) {
      long after = report.atNanos() - silence.sinceNanos;
      if (report.what() == Report.Kind.SUSPECTED) {
        suspected(silence, after);
      } else {
        failed(silence, report.from(), after);
      }
    } else if (report.what() == Report.Kind.FAILED) {
      (silences.containsKey(report.from()) ? falseAtSilent : falseAtHealthy).increment();
    }
  }

  private void suspected(Silence silence, long afterNanos) {
    if (!silence.isSuspected) {
      silence.isSuspected = true;
      suspicion.recordNanos(afterNanos);
    }
  }

  private void failed(Silence silence, Address knownTo, long afterNanos) {
    if (!silence.isDetected) {
      silence.isDetected = true;
      detection.recordNanos(afterNanos);
    }
    if (healthy.contains(knownTo)
        && silence.knownTo.add(knownTo)
        && silence.knownTo.size() == healthy.size()) {
      dissemination.recordNanos(afterNanos);
    }
  }
}
