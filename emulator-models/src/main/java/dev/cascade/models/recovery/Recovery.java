package dev.cascade.models.recovery;

import dev.cascade.node.Address;
import dev.cascade.node.Alarm;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Holder;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * One server's work of recovery: it sends full copies, fetches one, and loads its state. Only the
 * costs are here; the owner's protocol carries the data, and decides when a copy is needed.
 */
public final class Recovery {
  private static final String COPIES = "state_copies_total";
  private static final String FAILED = "state_copies_failed_total";
  private static final String LOADING = "state_loading";
  private static final String STARTED = "full-copy-started";
  private static final String LOADED = "state-loaded";

  /** The metrics of a server with a state. */
  public static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.counter(
              COPIES, "Full copies of the state that a follower began to fetch.", "service"),
          MetricInfo.counter(
              FAILED, "Full copies that a follower gave up, as it lost their source.", "service"),
          MetricInfo.gauge(LOADING, "1 while a server loads its state.", "service", "process"));

  /** The events of a server with a state. */
  public static final List<EventInfo> EVENTS =
      List.of(
          new EventInfo(
              STARTED,
              List.of("service"),
              "A follower lacks more than the log keeps, and fetches the whole state."),
          new EventInfo(
              LOADED,
              List.of("service"),
              "A server has loaded its state, after a restart or a full copy."));

  /** Bytes of a copy that are under way at once: a guess at a TCP window. */
  private static final int CHUNK_BYTES = 1_000_000;

  /** Work for the thread that fetches and loads, and what it does afterwards. */
  private record Task(Cost cost, Consumer<Env<Task>> then) {}

  private final Env<?> env;
  private final String service;
  private final StateConfig state;
  private final int self;
  private final Alarm owner;
  private final ActorRef<Task> thread;
  private final Metrics.Counter copies;
  private final Metrics.Counter failed;
  private final Metrics.Gauge loading;
  private long abandoned; // tells the chunks of an earlier copy
  private boolean isFetching;
  private @Nullable Runnable finished;

  /**
   * Starts the threads, as children of the owner.
   *
   * @param self this server's number among the members
   * @param owner rings when the owner is to call {@link #resume}
   */
  public Recovery(
      Env<?> env, String service, StateConfig state, int self, int members, Alarm owner) {
    this.env = env;
    this.service = service;
    this.state = state;
    this.self = self;
    this.owner = owner;
    this.copies = env.metrics().counter(COPIES, "service", service);
    this.failed = env.metrics().counter(FAILED, "service", service);
    this.loading =
        env.metrics().gauge(LOADING, "service", service, "process", env.self().topProcess());
    loading.set(0);
    this.thread =
        env.spawn("recovery", ProcessSpec.<Task>of(own -> run(own, service)).cost(Task::cost));
    Throttle throttle = new Throttle(state.throttle());
    for (int member = 0; member < members; member++) {
      if (member != self) {
        env.spawn(sourceFor(member), CopySource.spec(service, state, throttle));
      }
    }
  }

  private static Behavior<Task> run(Env<Task> own, String service) {
    own.worksFor(new Holder(service, Holder.Kind.JOB, "load state"));
    return Behaviors.receiveMessage(
        task -> {
          task.then().accept(own);
          return Behaviors.same();
        });
  }

  private static String sourceFor(int member) {
    return "copy-" + (member + 1);
  }

  /**
   * Fetches a full copy; not during a {@link #load}.
   *
   * @param source the owner of another server's recovery
   * @param then receives whether the copy has arrived, unless it is abandoned
   */
  public void fetch(Address source, Consumer<Boolean> then) {
    abandon();
    isFetching = true;
    copies.increment();
    env.event(STARTED, "service", service);
    thread.tell(new Task(Cost.FREE, new Copy(source.child(sourceFor(self)), then)::ask));
  }

  /** Gives up the copy that is being fetched, if there is one. */
  public void abandon() {
    if (isFetching) {
      isFetching = false;
      finished = null;
      abandoned++;
      failed.increment();
    }
  }

  /** Loads the state from the server's own disk. */
  public void load(Runnable then) {
    loading.set(1);
    Runnable loaded =
        () -> {
          loading.set(0);
          env.event(LOADED, "service", service);
          then.run();
        };
    Cost cost = new Cost(StateConfig.nanos(state.size().bytes(), state.loadSpeed()), 0);
    thread.tell(new Task(cost.plusDisk(env.diskLatency()), own -> finish(loaded)));
  }

  private void finish(Runnable then) {
    finished = then;
    owner.ringAt(env.monotonicNanos());
  }

  /** Goes on after a fetch or a load that has ended, if any has; in the owner's turn. */
  public void resume() {
    Runnable then = finished;
    finished = null;
    if (then != null) {
      isFetching = false;
      then.run();
    }
  }

  /** A copy under way. */
  private final class Copy {
    private final long number = abandoned;
    private final Address source;
    private final Consumer<Boolean> then;
    private long leftBytes = state.size().bytes();

    Copy(Address source, Consumer<Boolean> then) {
      this.source = source;
      this.then = then;
    }

    void ask(Env<Task> own) {
      // A chunk must not wait for the throttle as long as for a silent source.
      long most =
          state.throttle() == null
              ? CHUNK_BYTES
              : Math.max(1, Math.round(state.throttle().bytesPerSecond()));
      int bytes = (int) Math.min(Math.min(CHUNK_BYTES, most), leftBytes);
      leftBytes -= bytes;
      own.request(
          source,
          replyTo -> new CopySource.GetChunk(bytes, leftBytes == 0, replyTo),
          CopySource.TIMEOUT,
          outcome -> new Task(Cost.FREE, same -> onAnswered(same, outcome)));
    }

    private void onAnswered(Env<Task> own, Outcome outcome) {
      if (number != abandoned) {
        return;
      }
      if (!(outcome instanceof Outcome.Reply)) {
        finish(
            () -> {
              failed.increment();
              then.accept(false);
            });
      } else if (leftBytes == 0) {
        finish(() -> then.accept(true));
      } else {
        ask(own);
      }
    }
  }
}
