package dev.cascade.models.pekko.store;

import dev.cascade.models.pekko.store.StoreRequest.Change;
import dev.cascade.models.pekko.store.StoreRequest.UpdateLease;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.ImmutableValue;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Slowdown;
import dev.cascade.node.WireRequest;
import dev.cascade.os.Step;
import dev.cascade.os.Timers;
import dev.cascade.random.RandomStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * The process of a store. Requests run side by side, and each takes effect at the end of its time,
 * whether or not its client still waits. So a read can overtake a write that waits for the disk.
 */
final class StoreProcess {
  /** Requests under way, beyond which further ones are refused; a guess. */
  static final int RUNNING_MAX = 10_000;

  private static final String FILE = "commits";
  private static final String OPERATIONS = "pekko_store_operations_total";
  private static final String CONFLICTS = "pekko_store_conflicts_total";
  private static final String TWO_WRITERS = "two-writers";
  private static final String LATE_WRITE = "late-write";
  private static final String LEASE_OWNER = "lease-owner";
  private static final List<String> CONFLICT_FIELDS = List.of("id", "number", "first", "second");

  static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.counter(
              OPERATIONS,
              "Executed requests; the path is /read, /write or /lease.",
              "store",
              "path"),
          MetricInfo.counter(
              CONFLICTS,
              "Writes rejected for their sequence number; the kind is two-writers or late-write.",
              "store",
              "kind"));

  static final List<EventInfo> EVENTS =
      List.of(
          new EventInfo(
              TWO_WRITERS,
              CONFLICT_FIELDS,
              "Two actors that lived at the same time have written one sequence number."),
          new EventInfo(
              LATE_WRITE,
              CONFLICT_FIELDS,
              "A write that was under way during a recovery has collided with one of the recovered actor."),
          new EventInfo(
              LEASE_OWNER,
              List.of("lease", "owner"),
              "A lease has a new owner, which is empty after a release."));

  /** All changes so far. No record, since its methods would recurse. */
  @ImmutableValue
  private static final class Commits {
    final @Nullable Commits earlier;
    final Change last;

    Commits(@Nullable Commits earlier, Change last) {
      this.earlier = earlier;
      this.last = last;
    }
  }

  private final Env<Object> env;
  private final String entry;
  private final PekkoStoreConfig config;
  private final Disk disk;
  private final Timers timers;
  private final RandomStream random;

  private final Tables tables = new Tables();
  private @Nullable Commits commits;
  private int running;

  private StoreProcess(Env<Object> env, String entry, PekkoStoreConfig config) {
    this.env = env;
    this.entry = entry;
    this.config = config;
    this.disk = env.disk(Disk.Lifetime.VOLUME);
    this.timers = new Timers(env);
    this.random = env.random("times");
  }

  static ProcessSpec<Object> spec(String entry, PekkoStoreConfig config) {
    return ProcessSpec.of(
        env -> {
          StoreProcess process = new StoreProcess(env, entry, config);
          process.recover();
          return Behaviors.receiveMessage(
              message -> {
                process.handle(message);
                return Behaviors.same();
              });
        });
  }

  private void recover() {
    commits = disk.read(FILE, Commits.class).orElse(null);
    Deque<Change> changes = new ArrayDeque<>();
    for (Commits rest = commits; rest != null; rest = rest.earlier) {
      changes.addFirst(rest.last);
    }
    changes.forEach(change -> tables.apply(change, reportedBefore -> {}));
    conflicts(TWO_WRITERS).add(0);
    conflicts(LATE_WRITE).add(0);
  }

  private void handle(Object message) {
    if (message instanceof Step step) {
      step.work().run();
    } else if (message instanceof StoreRequest request) {
      begin(request);
    } else if (message instanceof WireRequest request) {
      env.refuse(request, "closed");
    } else {
      env.dropped(message, "closed");
    }
  }

  private void begin(StoreRequest request) {
    if (running == RUNNING_MAX) {
      env.refuse(request, "store-full");
      return;
    }
    running++;
    Slowdown slowdown = env.slowdown(request);
    long nanos =
        request instanceof Change
            ? slowdown.stretch(config.writeTime().sampleNanos(random)) + env.diskLatency().toNanos()
            : slowdown.stretch(config.readTime().sampleNanos(random));
    timers.after(nanos + slowdown.extraNanos(), () -> finish(request));
  }

  private void finish(StoreRequest request) {
    running--;
    env.serve(request.replyTo());
    env.metrics().counter(OPERATIONS, "store", entry, "path", request.subject()).increment();
    StoreReply reply =
        request instanceof UpdateLease update
            ? updateLease(update)
            : tables.apply(request, this::report);
    if (request instanceof Change change) {
      commits = new Commits(commits, change);
      disk.write(FILE, commits);
    }
    env.reply(request.replyTo(), reply);
  }

  private StoreReply updateLease(UpdateLease update) {
    String before = tables.lease(update.name()).owner();
    StoreReply reply = tables.apply(update, this::report);
    String owner = tables.lease(update.name()).owner();
    if (!Objects.equals(before, owner)) {
      env.event(
          LEASE_OWNER, "lease", update.name(), "owner", Objects.requireNonNullElse(owner, ""));
    }
    return reply;
  }

  private void report(Conflict conflict) {
    String kind = conflict.hasTwoLiveWriters() ? TWO_WRITERS : LATE_WRITE;
    String first = conflict.first().host();
    String second = conflict.second().host();
    conflicts(kind).increment();
    env.event(
        kind,
        "id",
        conflict.id(),
        "number",
        Long.toString(conflict.sequenceNr()),
        "first",
        first,
        "second",
        second);
    if (conflict.hasTwoLiveWriters() && !config.toleratesTwoWriters()) {
      // Unlike an invariant, an assertion also works on several shards.
      throw new AssertionError(
          "Two writers: actors on %s and %s lived at the same time, and both wrote number %s of %s. If you rely on a unique key to reject the second write, set toleratesTwoWriters on the store %s."
              .formatted(first, second, conflict.sequenceNr(), conflict.id(), entry));
    }
  }

  private Metrics.Counter conflicts(String kind) {
    return env.metrics().counter(CONFLICTS, "store", entry, "kind", kind);
  }
}
