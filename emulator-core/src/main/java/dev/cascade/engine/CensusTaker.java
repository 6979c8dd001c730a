package dev.cascade.engine;

import dev.cascade.engine.census.Census;
import dev.cascade.engine.census.CensusPlan;
import dev.cascade.engine.census.Lineage;
import dev.cascade.engine.census.Sign;
import dev.cascade.engine.census.Tallies;
import dev.cascade.engine.census.Tally;
import dev.cascade.engine.host.OwnMetrics;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Metrics;
import dev.cascade.node.Purpose;
import dev.cascade.node.WireMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the {@link Lineage} of a shard's current turn, and counts what follows from it. */
final class CensusTaker {
  private final Shard shard;
  private final CensusPlan plan;
  private final Tallies tallies;
  private @Nullable Lineage lastStep;
  private final Map<String, Lineage> linkFaults = new LinkedHashMap<>();

  /** The events that followed each other since {@link #beginInstant}; each name is there once. */
  private final List<Link> chain = new ArrayList<>();

  private record Link(String name, @Nullable Lineage cause, Lineage effect) {}

  private record Stored(Lineage lineage, long atNanos) implements Cause {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Stored stored && stored.lineage.sign() == lineage.sign();
    }

    @Override
    public int hashCode() {
      return Long.hashCode(lineage.sign());
    }
  }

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

  /** Attributes the time-outs that a fault of links causes to the step of this instant. */
  void linkFaultBegins(String name) {
    if (lastStep != null && lastStep.sinceNanos() == shard.nowNanos()) {
      linkFaults.put(name, lastStep.resumed(true));
    }
  }

  @Nullable Lineage ofLinkFault(String name) {
    return linkFaults.get(name);
  }

  /** Begins an entry of the shard's queue, with all turns that follow from it at once. */
  void beginInstant() {
    lineage = null;
    if (!chain.isEmpty()) {
      chain.clear();
    }
  }

  void methodActs() {
    beginInstant();
    lineage = lastStep != null && lastStep.sinceNanos() == shard.nowNanos() ? lastStep : null;
  }

  Cause cause() {
    return lineage == null ? Cause.NONE : new Stored(lineage, shard.nowNanos());
  }

  void resume(Cause cause) {
    if (cause instanceof Stored stored) {
      lineage = stored.atNanos == shard.nowNanos() ? stored.lineage : stored.lineage.resumed(true);
    } else {
      lineage = null;
    }
    Bill bill = shard.bill();
    Link last = chain.isEmpty() ? null : chain.get(chain.size() - 1);
    if (bill != null
        && last != null
        && last.effect.equals(bill.lineage)
        && Objects.equals(last.cause, lineage)) {
      bill.lineage = lineage; // the event was only a side effect of its request
    }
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
          name,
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

  private void happened(
      HostRuntime host, String name, Tally tally, long amount, Collection<String> about) {
    boolean isOwn = host.equals(shard.currentHost());
    Lineage cause = isOwn ? causeOf(name) : null;
    Lineage next = tally.happened(cause, shard.nowNanos(), amount, host.name(), about);
    if (isOwn) {
      chain.add(new Link(name, cause, next));
      lineage = next;
      Bill bill = shard.bill();
      if (bill != null) {
        bill.lineage = next;
      }
    }
  }

  /** An event that recurs at once, as in a loop over pods, has the cause of its first time. */
  private @Nullable Lineage causeOf(String name) {
    if (!chain.isEmpty() && !chain.get(chain.size() - 1).effect.equals(lineage)) {
      chain.clear();
    }
    for (int i = 0; i < chain.size(); i++) {
      Link link = chain.get(i);
      if (link.name.equals(name)) {
        chain.subList(i, chain.size()).clear();
        return link.cause;
      }
    }
    return lineage;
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
        happened(host, name, tally, amount, fields.values());
      }
    };
  }

  Census census() {
    return tallies.census();
  }
}
