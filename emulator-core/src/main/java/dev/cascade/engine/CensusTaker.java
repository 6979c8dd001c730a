package dev.cascade.engine;

import dev.cascade.engine.census.Census;
import dev.cascade.engine.census.CensusPlan;
import dev.cascade.engine.census.Lineage;
import dev.cascade.engine.census.Sign;
import dev.cascade.engine.census.Tallies;
import dev.cascade.engine.census.Tally;
import dev.cascade.engine.host.OwnMetrics;
import dev.cascade.node.Address;
import dev.cascade.node.Metrics;
import dev.cascade.node.Purpose;
import dev.cascade.node.WireMessage;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the {@link Lineage} of a shard's current turn, and counts what follows from it. */
final class CensusTaker {
  private final Shard shard;
  private final CensusPlan plan;
  private final Tallies tallies;
  private @Nullable Lineage lastStep;

  /** The lineage that messages and timers get now; null if nothing notable led here. */
  @Nullable Lineage lineage;

  CensusTaker(Shard shard, CensusPlan plan) {
    this.shard = shard;
    this.plan = plan;
    this.tallies = new Tallies(plan);
  }

  /** Attributes what the method does at this instant to a step. */
  void beginStep(String name) {
    lastStep = ofStep(name);
  }

  void methodActs() {
    lineage = lastStep != null && lastStep.sinceNanos() == shard.nowNanos() ? lastStep : null;
  }

  Lineage ofStep(String name) {
    return Lineage.of(Sign.ofStep(name).id(), shard.nowNanos());
  }

  Tally tally(
      HostRuntime host,
      Sign.What what,
      Address from,
      Address to,
      WireMessage payload,
      Purpose purpose) {
    return tallies.ofMessage(host.tallies, what, from, to, CauseLog.subject(payload), purpose);
  }

  /** Counts a message, and returns the lineage that it carries. */
  @Nullable Lineage sent(
      HostRuntime host,
      Sign.What what,
      Address from,
      Address to,
      WireMessage payload,
      Purpose purpose) {
    return tally(host, what, from, to, payload, purpose)
        .sent(lineage, shard.nowNanos(), host.name(), to);
  }

  void event(HostRuntime host, String process, String name, Map<String, String> fields) {
    String words = plan.words(name, fields);
    if (words != null) {
      happened(
          host,
          tallies.ofEvent(host.tallies, Sign.What.EVENT, process, name, words),
          1,
          fields.values());
    }
  }

  void exited(HostRuntime host, ProcessQueue process) {
    if (lineage != null) {
      tallies
          .ofEvent(host.tallies, Sign.What.EXIT, process.description(), "", "")
          .happened(lineage, shard.nowNanos(), 1, host.name(), List.of());
    }
  }

  private void happened(HostRuntime host, Tally tally, long amount, Collection<String> about) {
    boolean isOwn = host.equals(shard.currentHost());
    Lineage next =
        tally.happened(isOwn ? lineage : null, shard.nowNanos(), amount, host.name(), about);
    if (isOwn) {
      lineage = next;
      Bill bill = shard.bill();
      if (bill != null) {
        bill.lineage = next;
      }
    }
  }

  /** Counts the increments of a process's counters that have words as events. */
  OwnMetrics.Watch watch(HostRuntime host, Supplier<String> process) {
    return (counter, name, labels) -> told(counter, host, process, name, labels);
  }

  private Metrics.Counter told(
      Metrics.Counter counter,
      HostRuntime host,
      Supplier<String> process,
      String name,
      String... labels) {
    if (!plan.phrases().containsKey(name)) {
      return counter;
    }
    Map<String, String> fields = new LinkedHashMap<>();
    for (int i = 0; i + 1 < labels.length; i += 2) {
      fields.put(labels[i], labels[i + 1]);
    }
    String words = plan.words(name, fields);
    if (words == null) {
      return counter;
    }
    Tally tally = tallies.ofEvent(host.tallies, Sign.What.EVENT, process.get(), name, words);
    return amount -> {
      counter.add(amount);
      if (amount > 0 && shard.currentHost() != null) { // a replay leaves out the samplers of ticks
        happened(host, tally, amount, fields.values());
      }
    };
  }

  Census census() {
    return tallies.census();
  }
}
