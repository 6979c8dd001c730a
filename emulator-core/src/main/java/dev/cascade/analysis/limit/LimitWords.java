package dev.cascade.analysis.limit;

import dev.cascade.analysis.series.Words;
import dev.cascade.engine.host.Space;
import dev.cascade.node.Awaited;
import dev.cascade.node.Holder;
import dev.cascade.node.Occupancy;
import dev.cascade.node.OccupancyMeter.Measure;
import dev.cascade.node.OccupancyMeter.SampleKey;
import dev.cascade.node.Reference;
import dev.cascade.run.result.ChainLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A limited thing that ran out, as a link of a chain. */
final class LimitWords {
  /** Share from which a holder is named. */
  private static final double NAMED = 0.1;

  /** Share from which a line also names the second holder; a guess. */
  private static final double SECOND = 0.25;

  private static final double MOST = 0.5;

  /** Part of the largest holder's share from which another one is substantial; a guess. */
  private static final double RIVAL = 1.0 / 3;

  /** As {@link #NAMED} on a disk, where what grew may be small beside the old files. */
  private static final double NAMED_ON_DISK = 0.01;

  /** Share of the time from which a thing is called full without a figure. */
  static final double THROUGHOUT = 0.9;

  private final Occupancies occupancies;
  final LimitUse use;
  private final boolean isOfEpisode; // else its span began earlier
  private final @Nullable Awaited awaited; // by the largest holder, for most of its time

  LimitWords(
      Occupancies occupancies, LimitUse use, boolean isOfEpisode, @Nullable Awaited awaited) {
    this.awaited = awaited;
    this.isOfEpisode = isOfEpisode;
    this.occupancies = occupancies;
    this.use = use;
  }

  /** The fact for a line of the mechanism. */
  String clause() {
    if (use.isOfProgram()) {
      return new ThreadWords(occupancies, use).clause();
    }
    String node = use.node();
    String thing = thing(use.limit(), node);
    String size = size();
    String state =
        switch (use.kind()) {
          case MEMORY -> container() + " is out of memory";
          case CPU -> node + " is out of CPU";
          case DISK_SPACE -> node + " is out of disk space";
          case LOCK -> thing + " is contended";
          case POOL -> "the pool `%s` of %s%s runs out".formatted(use.limit().name(), node, size);
          case TOKENS, PERMITS, CPU_LIMIT -> thing + size + " is reached";
          case DISK -> "writes wait for the disk of " + node;
          case REPLICATION -> "writes to " + node + " wait for a replica";
          case BANDWIDTH -> "messages wait for " + thing;
          case HEALTHY_HOSTS -> node + " has no healthy host";
          case QUEUE, BULKHEAD, LEVEL -> thing + size + " is full";
          case THREADS, EVENT_LOOPS, CONNECTIONS, PORTS -> thing + size + " run out";
        };
    Optional<Holder> burst = burst();
    if (burst.isPresent()) {
      return "work queues for %s%s, mostly %s".formatted(thing, size, shortHolder(burst.get()));
    }
    if (isCounted() && use.heldShareWhileAwaited() < LimitDetector.BUSY) {
      return "work waits for " + thing + size;
    }
    if (use.kind() == Occupancy.Kind.DISK_SPACE) {
      return state
          + use.holders().stream()
              .filter(one -> !one.name().equals(Space.OLD_CONTENT))
              .findFirst()
              .map(one -> ": the new data is mostly " + holder(one))
              .orElse("");
    }
    List<Holder> holders = use.holders();
    if (holders.isEmpty() || !isWorthNaming(holders.get(0))) {
      return state;
    }
    Holder largest = holders.get(0);
    return "%s: %s goes to %s"
            .formatted(state, Words.percent(use.shareOf(largest)), shortHolder(largest))
        + waiting(largest, awaited)
        + second()
        + starved();
  }

  /** Short work that is most of the queue, where no other work hogs the thing or waits in it. */
  private Optional<Holder> burst() {
    return use.mostOfQueue()
        .filter(one -> isCounted() && use.share(key -> key.awaited() != null) < NAMED)
        .filter(one -> use.sum(Measure.WAITING, key -> key.holder().equals(one)) > 0)
        .filter(one -> use.shareOf(one) < SECOND)
        .filter(_ -> use.holders().stream().allMatch(other -> use.shareOf(other) < MOST));
  }

  /** The largest of a few small holders is not what fills a CPU, and a lone "/" says nothing. */
  private boolean isWorthNaming(Holder largest) {
    return use.shareOf(largest) >= NAMED
        && !isOfHost()
        && (use.kind() != Occupancy.Kind.CPU || use.share(key -> true) >= 0.5)
        && (awaited != null || !largest.equals(Holder.endpoint(use.limit().node(), "/")));
  }

  private String shortHolder(Holder holder) {
    return List.of(Holder.Kind.ENDPOINT, Holder.Kind.QUERY).contains(holder.kind())
            && holder.name().startsWith("/")
            && holder.name().length() > 1
            && nodeOf(holder).equals(use.node())
        ? holder.name()
        : holder(holder);
  }

  /** The largest holder may be the victim that queued up behind the second. */
  private String second() {
    if (awaited instanceof Awaited.Call first) {
      for (Holder one : rivals()) {
        if (occupancies.awaitedBy(one, use) instanceof Awaited.Call call
            && !call.target().equals(first.target())) {
          String share = Words.percent(use.shareOf(one));
          return "; %s to %s%s".formatted(share, shortHolder(one), waiting(one, call));
        }
      }
      return "";
    }
    return use.holders().stream()
        .skip(1)
        .findFirst()
        .filter(one -> use.shareOf(one) >= SECOND && starved().isEmpty())
        .map(one -> ", %s to %s".formatted(Words.percent(use.shareOf(one)), shortHolder(one)))
        .orElse("");
  }

  /** Names the requests on a CPU of several replicas, as other work may fill only some of them. */
  private String starved() {
    List<Holder> holders = use.holders();
    return holders.stream()
        .filter(one -> one.kind() == Holder.Kind.ENDPOINT || one.kind() == Holder.Kind.QUERY)
        .findFirst()
        .filter(
            one ->
                use.kind() == Occupancy.Kind.CPU
                    && use.mostReplicas(key -> true) > 1
                    && holders.get(0).kind() == Holder.Kind.JOB
                    && use.shareOf(holders.get(0)) >= NAMED)
        .map(
            one ->
                " and %s to %s, summed over its replicas"
                    .formatted(Words.percent(use.shareOf(one)), one.name()))
        .orElse("");
  }

  private String replicas() {
    long full = use.mostReplicas(SampleKey::isFull);
    long all = use.mostReplicas(key -> true);
    return use.fullness().isSampled()
            && 2 * full <= all
            && use.kind() != Occupancy.Kind.POOL
            && use.kind() != Occupancy.Kind.DISK_SPACE
        ? " in %d of %d replicas".formatted(full, all)
        : "";
  }

  private String container() {
    String container = use.limit().name();
    return (isOfHost() ? "a host of " : "")
        + (container.startsWith(Reference.service(use.node()) + ".") ? container : use.node());
  }

  /** The holders of a container's memory say nothing about its host's. */
  private boolean isOfHost() {
    return use.kind() == Occupancy.Kind.MEMORY && occupancies.lackedHostMemory(use.limit().name());
  }

  private String size() {
    boolean hasReplicas = use.mostReplicas(_ -> true) > 1;
    return isCounted()
        ? " (%s%s)".formatted(Words.count(use.capacity()), hasReplicas ? " each" : "")
        : "";
  }

  private boolean isCounted() {
    return use.capacity() > 0 && use.fullness().isSlots();
  }

  /** The further holders that have a substantial share beside the largest. */
  List<Holder> rivals() {
    List<Holder> all = use.holders();
    return all.stream()
        .skip(1)
        .filter(one -> use.shareOf(one) >= Math.max(NAMED, RIVAL * use.shareOf(all.get(0))))
        .filter(one -> !isOfHost())
        .toList();
  }

  /**
   * The link, which names the holders that the chain does not follow, and what they waited for.
   *
   * @param isReached whether a wait or a failure led to it; else it was only full at the same time
   */
  ChainLink link(List<Holder> skipped, boolean isReached) {
    double least = use.kind() == Occupancy.Kind.DISK_SPACE ? NAMED_ON_DISK : NAMED;
    List<Holder> holders =
        use.holders().stream().filter(one -> use.shareOf(one) >= least).limit(3).toList();
    Awaited.Call call = awaited instanceof Awaited.Call one ? one : null;
    String target = call == null ? null : occupancies.callee(use.node(), call.target());
    List<String> parts = new ArrayList<>();
    for (Holder holder : holders) {
      String share = Words.percent(use.shareOf(holder));
      parts.add(
          parts.isEmpty()
              ? "%s %s %s%s"
                  .formatted(holder(holder), verb(), amount(holder), waiting(holder, awaited))
              : holder(holder) + " " + share);
    }
    return new ChainLink(
        ChainLink.Kind.LIMIT,
        use.node(),
        use.kind(),
        use.limit().name().isEmpty() ? null : use.limit().name(),
        use.capacity() == 0 ? null : use.capacity(),
        holders.stream()
            .map(one -> new ChainLink.Held(nodeOf(one), one.kind(), one.name(), use.shareOf(one)))
            .toList(),
        target,
        call == null || call.hasTimeout() ? null : "no-timeout",
        use.fullShare(),
        (isReached ? Words.capital(state()) : "Meanwhile " + state())
            + (parts.isEmpty() || isOfHost()
                ? ""
                : ": " + String.join(awaited == null ? ", " : "; ", parts))
            + "."
            + skipped.stream().map(this::notFollowed).collect(Collectors.joining()));
  }

  private String notFollowed(Holder holder) {
    String share = Words.percent(use.shareOf(holder));
    String waiting = waiting(holder, occupancies.awaitedBy(holder, use));
    return " Not followed: %s (%s)%s.".formatted(holder(holder), share, waiting);
  }

  private String state() {
    if (use.kind() == Occupancy.Kind.MEMORY) {
      return "the memory of %s ran out".formatted(container());
    }
    String verb =
        switch (use.kind()) {
          case LOCK -> "was contended";
          case TOKENS, PERMITS, CPU_LIMIT -> "was reached";
          case QUEUE -> "had no room";
          case DISK, REPLICATION -> "kept writes waiting";
          case BULKHEAD, LEVEL -> "was full";
          default -> "ran out";
        };
    String thing = use.isOfProgram() ? ofProgram(use.limit()) : thing(use.limit(), use.node());
    String size = size();
    double held = isCounted() ? use.heldShareWhileAwaited() : 1;
    if (held < LimitDetector.BUSY) {
      return "work waited for %s%s, with %s in use"
          .formatted(thing, size, held == 0 ? "none" : "only " + Words.percent(held));
    }
    return "%s%s %s%s%s"
        .formatted(
            thing,
            size,
            verb,
            replicas(),
            use.fullShare() >= THROUGHOUT
                ? ""
                : !isOfEpisode
                    ? " at times"
                    : " for %s of that time".formatted(Words.percent(use.fullShare())));
  }

  private String ofProgram(Awaited.Limit limit) {
    return (limit.kind() == Occupancy.Kind.LOCK
            ? "the lock that %s of %s needs"
            : "the %s threads of %s")
        .formatted(limit.name(), use.node());
  }

  private static String thing(Awaited.Limit limit, String node) {
    if (limit.isShared()) {
      return "the shared limit `" + node + "`";
    }
    String name = limit.name().isEmpty() ? "" : " `" + limit.name() + "`";
    return switch (limit.kind()) {
      case THREADS -> "the threads" + (name.isEmpty() ? "" : " for" + name) + " of " + node;
      case BULKHEAD -> "the bulkhead for " + limit.name() + " of " + node;
      case EVENT_LOOPS -> "the event loops of " + node;
      case CONNECTIONS -> "the connections of " + node;
      case POOL -> "the connections in the pool" + name + " of " + node;
      case LOCK -> "a lock" + (name.isEmpty() ? "" : " on" + name) + " in " + node;
      case PERMITS -> "the concurrency limit" + name + " of " + node;
      case TOKENS -> "the rate limit" + name + " of " + node;
      case DISK_SPACE -> "the disk space of " + node;
      case MEMORY -> "the memory of " + node;
      case CPU -> "the CPU of " + node;
      case CPU_LIMIT -> "the CPU limit of " + node;
      case QUEUE -> "the queue " + node;
      case DISK -> "the disk of " + node;
      case BANDWIDTH -> "the outgoing bandwidth of " + node;
      case PORTS -> "the ephemeral ports of " + node;
      case REPLICATION -> "a replica of " + node;
      case HEALTHY_HOSTS -> "the healthy hosts of " + node;
      case LEVEL -> "the level" + name + " of " + node;
    };
  }

  private String verb() {
    return switch (use.kind()) {
      case CPU, CPU_LIMIT, TOKENS -> "used";
      default -> "held";
    };
  }

  private String amount(Holder holder) {
    double share = use.shareOf(holder);
    if (use.kind() == Occupancy.Kind.LOCK) {
      return share == 1 ? "it" : "it in %s of the cases".formatted(Words.percent(share));
    }
    return share == 1 ? "all" : Words.percent(share);
  }

  private String waiting(Holder holder, @Nullable Awaited awaited) {
    if (awaited == null) {
      return "";
    }
    double part =
        use.share(key -> key.holder().equals(holder) && awaited.equals(key.awaited()))
            / use.shareOf(holder);
    if (holder.kind() == Holder.Kind.CALL && awaited instanceof Awaited.Call call) {
      return call.path().length() > 1
          ? ", %sfor %s".formatted(part >= THROUGHOUT ? "" : "mostly ", call.path())
          : "";
    }
    if (ThreadWords.isThread(holder) && awaited instanceof Awaited.Limit) {
      return ", %s%s"
          .formatted(
              part >= THROUGHOUT ? "" : "mostly ",
              ThreadWords.isComputing(awaited) ? "computing" : "waiting for a lock");
    }
    return ", %swaiting for %s"
        .formatted(part >= THROUGHOUT ? "" : "mostly ", awaited(holder, awaited));
  }

  private String awaited(Holder holder, Awaited awaited) {
    if (awaited instanceof Awaited.Call call) {
      return "a call to "
          + occupancies.callee(use.node(), call.target())
          + occupancies.lackOfTimeout(occupancies.node(holder.node()), holder.name(), call)
          + occupancies.unsent(nodeOf(holder), call, use.span());
    }
    Awaited.Limit limit = (Awaited.Limit) awaited;
    return thing(limit, occupancies.node(limit.node()));
  }

  private String nodeOf(Holder holder) {
    return holder.node().isEmpty() ? use.node() : occupancies.node(holder.node());
  }

  private String holder(Holder holder) {
    String name = holder.name();
    String forName = name.isEmpty() ? "" : " for " + name;
    String toName = name.isEmpty() ? "" : " to " + name;
    String words =
        switch (holder.kind()) {
          case ENDPOINT -> "requests" + forName;
          case QUERY -> "the query " + name;
          case JOB -> name.isEmpty() ? "jobs" : "the job `" + name + "`";
          case MESSAGE ->
              name.length() > 1
                  ? "messages" + forName
                  : name.isEmpty() && use.kind() == Occupancy.Kind.PERMITS
                      ? "unacknowledged messages"
                      : "work on messages";
          case CALL -> "calls" + toName;
          case RETRY -> "retries of calls" + toName;
          case RECONNECT -> "clients' simultaneous reconnects" + toName;
          case CACHE_MISS -> "cache misses" + forName;
          case CONNECTION -> name.isEmpty() ? "idle connections" : "open connections" + toName;
          case START_UP -> "the start-up";
          case FILES -> name;
          case LEAK -> "a leak";
          case LEVEL -> "the level " + name;
          case PAUSE -> "pauses for " + name;
          case FAULT -> "a fault";
          case HANDLER, METHOD -> "work in " + name;
          case OTHER ->
              name.isEmpty()
                  ? "other work"
                  : name.equals("/")
                      ? "work in progress"
                      : name.startsWith("/") ? "work" + forName : name;
        };
    return nodeOf(holder).equals(use.node())
        ? words
        : words + (words.endsWith(" to " + name) ? " from " : " of ") + nodeOf(holder);
  }
}
