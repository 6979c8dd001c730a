package dev.cascade.network;

import dev.cascade.node.HostInfo;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The one place where a message's fate is decided. Every shard has its own, with the same rules
 * and, at any virtual time, the same faults.
 */
public final class Network {
  private final NetworkPlan spec;
  private final Map<String, Integer> linkClasses = new LinkedHashMap<>();
  private final Map<Long, LinkNanos> links = new HashMap<>(); // lookups only
  private final LinkNanos standard;
  private final Map<String, LinkFault> faults = new LinkedHashMap<>();
  private final List<LinkFault> active = new ArrayList<>();
  private final Fate fate = new Fate();
  private final List<String> activeNames = new ArrayList<>();
  private final Set<String> reached = new TreeSet<>();
  private boolean narrow;
  private boolean impairsProcesses;

  /** A network without faults. */
  public Network(NetworkPlan spec) {
    this.spec = spec;
    this.standard = new LinkNanos(spec.standard());
    this.narrow = spec.isNarrow();
  }

  /** Returns the plan from which this network was built. */
  public NetworkPlan spec() {
    return spec;
  }

  /** A host's end of all its links, to be kept and handed to {@link #decide}. */
  public LinkEnd end(HostInfo host) {
    String name = spec.namesHost(host.name()) ? host.name() : host.entry() + "|" + host.zone();
    return new LinkEnd(host, linkClasses.computeIfAbsent(name, key -> linkClasses.size()));
  }

  /** Whether all links are alike now, so that it does not matter which hosts a message joins. */
  public boolean isUniform() {
    return active.isEmpty() && spec.rules().isEmpty();
  }

  /** Adds a fault under a name by which it can be lifted; one of that name is replaced. */
  public void apply(String name, LinkFault fault) {
    faults.put(name, fault);
    refresh();
  }

  /** Lifts a fault, if it is there. */
  public void lift(String name) {
    faults.remove(name);
    refresh();
  }

  /** Lifts all link faults whose names start with the prefix. */
  public void liftAll(String prefix) {
    faults.keySet().removeIf(name -> name.startsWith(prefix));
    refresh();
  }

  private void refresh() {
    active.clear();
    active.addAll(faults.values());
    activeNames.clear();
    activeNames.addAll(faults.keySet());
    narrow = spec.isNarrow() || active.stream().anyMatch(LinkFault::isNarrow);
    impairsProcesses = active.stream().anyMatch(LinkFault::namesProcesses);
  }

  /** Whether a fault tells processes apart, so that decisions need a message's {@link Hop}. */
  public boolean impairsProcesses() {
    return impairsProcesses;
  }

  /** Whether a fault of processes, with a name that starts with the prefix, has met a message. */
  public boolean hasReached(String prefix) {
    return reached.stream().anyMatch(name -> name.startsWith(prefix));
  }

  /** Whether any link currently has a bandwidth limit. */
  public boolean isNarrow() {
    return narrow;
  }

  /**
   * Returns the current bandwidth from one host to another, in bytes per second; infinite if
   * unlimited.
   */
  public double bytesPerSecond(LinkEnd from, LinkEnd to) {
    double least = link(from, to).bytesPerSecond;
    for (LinkFault fault : active) {
      if (fault.effect() instanceof LinkFault.Narrow narrowed
          && fault.fits(from.host(), to.host(), null)) {
        least = Math.min(least, narrowed.bytesPerSecond());
      }
    }
    return least;
  }

  /**
   * Returns the bandwidth that faults of processes leave to a hop, in bytes per second.
   *
   * @param ofInterface whether to look at the sender's interface, or at its link to the receiver
   */
  public double bytesPerSecond(Hop hop, boolean ofInterface) {
    double least = Double.POSITIVE_INFINITY;
    for (LinkFault fault : active) {
      if (!fault.namesProcesses() || !hop.leads(fault.from(), fault.to())) {
        continue;
      }
      if (ofInterface && fault.effect() instanceof LinkFault.NarrowInterface narrowed) {
        least = Math.min(least, narrowed.bytesPerSecond());
      } else if (!ofInterface && fault.effect() instanceof LinkFault.Narrow narrowed) {
        least = Math.min(least, narrowed.bytesPerSecond());
      }
    }
    return least;
  }

  /**
   * Decides the outcome of a message between two hosts.
   *
   * @param random the sending host's network stream
   * @return a reused object, valid until the next call
   */
  public Fate decide(LinkEnd from, LinkEnd to, RandomStream random) {
    return decide(from, to, null, random);
  }

  /**
   * Decides the outcome of a message between two processes, which may share a host.
   *
   * @param hop null for a message between two hosts that no fault of processes can affect
   */
  public Fate decide(LinkEnd from, LinkEnd to, @Nullable Hop hop, RandomStream random) {
    boolean isLoopback = hop != null && hop.isLoopback();
    LinkNanos link = link(from, to);
    fate.kind = Fate.Kind.DELIVERED;
    fate.duplicateDelayNanos = -1;
    fate.delayNanos = isLoopback ? loopbackNanos(random) : link.drawNanos(random);
    double loss = isLoopback ? 0 : link.loss;
    double duplicate = isLoopback ? 0 : link.duplicate;
    long extraNanos = 0;
    for (int i = 0; i < active.size(); i++) {
      LinkFault fault = active.get(i);
      if (!fault.fits(from.host(), to.host(), hop)) {
        continue;
      }
      if (hop != null) {
        reached.add(activeNames.get(i));
      }
      LinkFault.Effect effect = fault.effect();
      if (effect instanceof LinkFault.Swallow) {
        fate.kind = Fate.Kind.CUT;
      } else if (effect instanceof LinkFault.Reject) {
        fate.kind = fate.kind == Fate.Kind.CUT ? Fate.Kind.CUT : Fate.Kind.REJECTED;
      } else if (effect instanceof LinkFault.Delay delay) {
        extraNanos += extra(delay, random);
      } else if (effect instanceof LinkFault.Loss more) {
        loss = 1 - (1 - loss) * (1 - more.ratio());
      } else if (effect instanceof LinkFault.Duplicate more) {
        duplicate = 1 - (1 - duplicate) * (1 - more.ratio());
      }
    }
    if (fate.kind == Fate.Kind.DELIVERED) {
      if (random.chance(loss)) {
        fate.kind = Fate.Kind.LOST;
      } else if (random.chance(duplicate)) {
        fate.duplicateDelayNanos =
            (isLoopback ? loopbackNanos(random) : link.drawNanos(random)) + extraNanos;
      }
    }
    fate.delayNanos += extraNanos;
    fate.isDelayed = extraNanos > 0;
    return fate;
  }

  /** Whether a cut would swallow or reject a message, or let it pass; changes nothing. */
  public Fate.Kind foresee(LinkEnd from, LinkEnd to, @Nullable Hop hop) {
    Fate.Kind kind = Fate.Kind.DELIVERED;
    for (LinkFault fault : active) {
      if (fault.fits(from.host(), to.host(), hop)) {
        if (fault.effect() instanceof LinkFault.Swallow) {
          return Fate.Kind.CUT;
        }
        kind = fault.effect() instanceof LinkFault.Reject ? Fate.Kind.REJECTED : kind;
      }
    }
    return kind;
  }

  /** Names the fault that swallows a message; there must be one. */
  public String cutBy(LinkEnd from, LinkEnd to, @Nullable Hop hop) {
    int index = 0;
    while (!(active.get(index).effect() instanceof LinkFault.Swallow
        && active.get(index).fits(from.host(), to.host(), hop))) {
      index++;
    }
    return activeNames.get(index);
  }

  /** Whether no link loses anything now. */
  public boolean isLossless() {
    return isUniform() && standard.loss == 0;
  }

  /** Returns the chance that a message is lost or cut off, 0 to 1; draws no random number. */
  public double lossRatio(LinkEnd from, LinkEnd to, @Nullable Hop hop) {
    double passes = hop != null && hop.isLoopback() ? 1 : 1 - link(from, to).loss;
    for (int i = 0; i < active.size(); i++) {
      LinkFault fault = active.get(i);
      double loss = 0;
      if (fault.effect() instanceof LinkFault.Loss more) {
        loss = more.ratio();
      } else if (fault.effect() instanceof LinkFault.Swallow
          || fault.effect() instanceof LinkFault.Reject) {
        loss = 1;
      }
      if (loss > 0 && fault.fits(from.host(), to.host(), hop)) {
        passes *= 1 - loss;
        if (hop != null) {
          reached.add(activeNames.get(i));
        }
      }
    }
    return 1 - passes;
  }

  /** Returns the mean latency of a message, including active faults; draws no random number. */
  public long meanNanos(LinkEnd from, LinkEnd to, @Nullable Hop hop) {
    boolean isLoopback = hop != null && hop.isLoopback();
    long mean = isLoopback ? spec.loopback().mean().toNanos() : link(from, to).meanNanos();
    for (LinkFault fault : active) {
      if (fault.effect() instanceof LinkFault.Delay delay
          && fault.fits(from.host(), to.host(), hop)) {
        mean += delay.extra().toNanos();
      }
    }
    return mean;
  }

  /** Returns the least latency between two hosts, without faults. */
  public long leastNanos(LinkEnd from, LinkEnd to) {
    return link(from, to).leastNanos();
  }

  /**
   * Returns the latency range of a message, including active faults; the hop is as for {@link
   * #decide}.
   */
  public Window window(LinkEnd from, LinkEnd to, @Nullable Hop hop) {
    LinkNanos link = link(from, to);
    boolean isLoopback = hop != null && hop.isLoopback();
    long least = isLoopback ? loopbackWindow().leastNanos() : link.leastNanos();
    long most = isLoopback ? loopbackWindow().mostNanos() : link.mostNanos();
    for (LinkFault fault : active) {
      if (fault.effect() instanceof LinkFault.Delay delay
          && fault.fits(from.host(), to.host(), hop)) {
        least += delay.extra().minus(delay.jitter()).toNanos();
        most += delay.extra().plus(delay.jitter()).toNanos();
      }
    }
    return new Window(least, most);
  }

  /** Returns the latency range of a host's loopback. */
  public Window loopbackWindow() {
    return new Window(
        Math.max(1, spec.loopback().min().toNanos()),
        Math.max(1, spec.loopback().most().toNanos()));
  }

  private static long extra(LinkFault.Delay delay, RandomStream random) {
    long jitter = delay.jitter().toNanos();
    long spread = jitter == 0 ? 0 : random.nextLong(2 * jitter + 1) - jitter;
    return delay.extra().toNanos() + spread;
  }

  /** Time over the loopback of one host, in nanoseconds. */
  public long loopbackNanos(RandomStream random) {
    return Math.max(1, spec.loopback().sampleNanos(random));
  }

  private LinkNanos link(LinkEnd from, LinkEnd to) {
    if (spec.rules().isEmpty()) {
      return standard;
    }
    long pair = ((long) from.linkClass() << 32) | (to.linkClass() & 0xffff_ffffL);
    LinkNanos link = links.get(pair);
    if (link == null) {
      link = new LinkNanos(spec.profile(from.host(), to.host()));
      links.put(pair, link);
    }
    return link;
  }
}
