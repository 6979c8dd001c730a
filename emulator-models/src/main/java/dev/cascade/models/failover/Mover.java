package dev.cascade.models.failover;

import dev.cascade.models.http.Ending;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.provider.ProviderCall;
import dev.cascade.models.provider.ProviderReply;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the moves of a batch with limited parallelism and retries, then pages operators.
 *
 * @param <C> message type of the owning job
 */
final class Mover<C> {
  private static final String PROGRESS = "progress";

  /** Runs a callback in a turn of the owning job. */
  interface Later<C> {
    /**
     * Returns the message that runs the callback.
     *
     * @param wait delay until a timer delivers the message; null if the caller arranges delivery
     */
    C after(@Nullable Duration wait, Runnable next);
  }

  private final Env<C> env;
  private final AutomationConfig config;
  private final Surface surface;
  private final AutomationLog log;
  private final Later<C> later;
  private final Consumer<Boolean> busy;
  private final Consumer<Optional<String>> ended;
  private final Disk disk;

  private MoveBatch batch = new MoveBatch(new BatchProgress(List.of(), 0));
  private Cause decision = Cause.NONE;
  private boolean probed;
  private Optional<String> stopped = Optional.empty();

  /**
   * The mover of a job.
   *
   * @param busy called when a batch begins (true) and ends (false)
   * @param ended called when a batch ends, with a reason if it was stopped or moved nothing
   */
  Mover(
      Env<C> env,
      AutomationConfig config,
      Surface surface,
      AutomationLog log,
      Later<C> later,
      Consumer<Boolean> busy,
      Consumer<Optional<String>> ended) {
    this.env = env;
    this.config = config;
    this.surface = surface;
    this.log = log;
    this.later = later;
    this.busy = busy;
    this.ended = ended;
    this.disk = env.disk(Disk.Lifetime.VOLUME);
  }

  /** Resumes a batch that an earlier process left on disk; false if there is none. */
  boolean resume() {
    Optional<BatchProgress> left = disk.read(PROGRESS, BatchProgress.class);
    left.ifPresent(
        progress -> {
          log.batchResumed(progress.left().size());
          start(progress);
        });
    return left.isPresent();
  }

  void begin(BatchProgress progress) {
    log.batchStarted(progress.left());
    start(progress);
  }

  private void start(BatchProgress progress) {
    batch = new MoveBatch(progress);
    decision = env.cause();
    probed = config.check().probe() == null;
    stopped = Optional.empty();
    busy.accept(true);
    advance();
  }

  private void advance() {
    // The other moves wait until the first has passed its probe.
    int atOnce = probed ? config.check().parallel() : 1;
    while (batch.hasWaiting() && batch.open() < atOnce) {
      env.resume(decision);
      ask(batch.next(), 1);
    }
    keepProgress();
    if (batch.isDone()) {
      end();
    }
  }

  private void keepProgress() {
    if (config.check().persistProgress()) {
      disk.write(PROGRESS, batch.progress());
    }
  }

  private void end() {
    disk.delete(PROGRESS);
    log.batchEnded(batch.moved());
    if (stopped.isEmpty()) {
      log.page(batch.moved() > 0 ? "batch-ended" : "nothing-moved");
    }
    busy.accept(false);
    ended.accept(batch.moved() == 0 && stopped.isEmpty() ? Optional.of("nothing-moved") : stopped);
  }

  private void ask(Plan.Move move, int attempt) {
    env.request(
        surface.provider(),
        to -> new ProviderCall.MoveVip(move.vip(), node(move.to()), to),
        config.calls().moveTimeout(),
        outcome -> later.after(null, () -> answered(move, attempt, status(outcome))));
  }

  private Address node(String host) {
    return Address.of(host, config.nodeProcess());
  }

  private static int status(Outcome outcome) {
    if (outcome instanceof Outcome.Reply reply) {
      return reply.message() instanceof ProviderReply.NotMoved no ? no.status() : 200;
    }
    return 504;
  }

  private void answered(Plan.Move move, int attempt, int status) {
    if (status == 200) {
      log.moved(move);
      if (config.check().notifyEach()) {
        log.page("vip-failed-over");
      }
      if (probed) {
        done(move, true);
      } else {
        probe(move, 1);
      }
    } else if (status == 409) {
      // The address is already being moved. Wait: the provider finishes every accepted move.
      later.after(config.calls().retryAfter(), () -> ask(move, attempt));
    } else if (status >= 500 && attempt < config.calls().attempts()) {
      later.after(config.calls().retryAfter(), () -> ask(move, attempt + 1));
    } else {
      log.notMoved(move, status);
      done(move, false);
    }
  }

  private void done(Plan.Move move, boolean moved) {
    batch.ended(move, moved && stopped.isEmpty());
    advance();
  }

  // ---- probing the first moved address

  private void probe(Plan.Move move, int attempt) {
    ProbeConfig how = config.check().probe();
    Address vip = surface.vips().get(move.vip());
    if (how == null || vip == null) {
      passed(move);
      return;
    }
    env.request(
        vip,
        to -> new HttpRequest(how.path(), to),
        how.timeout(),
        outcome ->
            later.after(
                null,
                () -> {
                  if (Ending.of(outcome) == Ending.SUCCESS) {
                    passed(move);
                  } else if (attempt < how.attempts()) {
                    probe(move, attempt + 1);
                  } else {
                    takeBack(move);
                  }
                }));
  }

  private void passed(Plan.Move move) {
    probed = true;
    done(move, true);
  }

  /** Rolls the move back and cancels the rest of the batch. */
  private void takeBack(Plan.Move move) {
    log.probeFailed(move);
    log.page("probe-failed");
    probed = true;
    stopped = Optional.of("probe-failed");
    Plan.Move back = new Plan.Move(move.vip(), move.to(), move.from());
    batch.turnBack(move, back);
    keepProgress();
    ask(back, 1);
  }
}
