package dev.cascade.cluster;

import dev.cascade.cluster.Envelope.Answer;
import dev.cascade.cluster.Envelope.Ask;
import dev.cascade.cluster.Envelope.Reply;
import dev.cascade.mesh.MeshBrokenException;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lends this JVM's worker to one coordinator at a time. */
final class Loan {
  private static final Logger LOG = LoggerFactory.getLogger(Loan.class);

  /** Ticks, one a second, that a reserved worker waits for the start. Assembling takes up to 30. */
  private static final int TICKS_UNTIL_START = 40;

  private final @Nullable Worker worker;
  private final SortedMap<String, String> identity;
  private final Consumer<String> notices;

  private @Nullable Ask ask;
  private boolean isWorking;
  private @Nullable ClusterMesh mesh;

  private @Nullable Runnable waiting; // deferred answer to a coordinator
  private long waitingMesh;

  private int ticks;

  Loan(@Nullable Worker worker, SortedMap<String, String> identity, Consumer<String> notices) {
    this.worker = worker;
    this.identity = identity;
    this.notices = notices;
  }

  /**
   * Answers a coordinator; reserves the worker if it accepts. While the worker is just leaving a
   * mesh that has ended, the answer waits: a coordinator that assembles again at once then gets it.
   */
  void asked(Ask asked, String address, String name, Consumer<Answer> reply) {
    Answer answer;
    synchronized (this) {
      if (isWorking && mesh != null && mesh.hasEnded() && waiting == null) {
        waiting = () -> asked(asked, address, name, reply);
        waitingMesh = asked.mesh();
        return;
      }
      answer = answer(asked, address, name);
    }
    reply.accept(answer);
  }

  private Answer answer(Ask asked, String address, String name) {
    if (worker == null || ask != null) {
      return new Answer(asked.mesh(), address, Reply.BUSY, "");
    }
    String difference = JvmComparison.difference(identity, address, asked.identity(), asked.from());
    if (difference != null) {
      notices.accept("refused: " + difference);
      return new Answer(asked.mesh(), address, Reply.REFUSED, difference);
    }
    ask = asked;
    ticks = 0;
    return new Answer(asked.mesh(), address, Reply.ACCEPTED, name);
  }

  /** Whether the worker has accepted a mesh that has not begun. */
  synchronized boolean isReserved() {
    return ask != null && !isWorking;
  }

  /** Marks the worker as working; false unless it was reserved for this mesh and had not begun. */
  synchronized boolean begin(long started) {
    if (ask == null || ask.mesh() != started || isWorking) {
      return false;
    }
    isWorking = true;
    return true;
  }

  /** Does the mesh's task in a thread of its own. */
  void work(ClusterMesh joined) {
    Worker lent = worker;
    if (lent == null) {
      throw new IllegalStateException("This JVM offers no worker.");
    }
    synchronized (this) {
      mesh = joined;
    }
    Thread thread = new Thread(() -> work(lent, joined), "cascade-worker");
    thread.setDaemon(true);
    thread.start();
  }

  private void work(Worker lent, ClusterMesh joined) {
    String notice;
    try {
      joined.meet();
      byte[] task = joined.receive(0);
      notices.accept("lent to " + joined.name(0));
      lent.work(task, joined);
      joined.finish();
      notice = "free: the work for " + joined.name(0) + " is done";
    } catch (MeshBrokenException broken) {
      joined.end(String.valueOf(broken.getMessage()));
      notice = "free: " + broken.getMessage();
    } catch (RuntimeException | Error failed) {
      LOG.debug("The work failed.", failed);
      joined.end("%s failed: %s".formatted(joined.name(joined.self()), failed));
      notice = "free: the work failed: " + failed;
    }
    notices.accept(notice);
    Runnable next;
    synchronized (this) {
      ask = null;
      isWorking = false;
      mesh = null;
      next = waiting;
      waiting = null;
    }
    if (next != null) {
      next.run();
    }
  }

  /** The coordinator does not need the worker that it has reserved. */
  synchronized void release(long ended) {
    if (ask != null && ask.mesh() == ended && !isWorking) {
      ask = null;
    }
    if (waitingMesh == ended) {
      waiting = null;
    }
  }

  /** A JVM was lost: a worker reserved for it is free again. */
  synchronized void lost(String address) {
    if (ask != null && ask.from().equals(address) && !isWorking) {
      ask = null;
    }
  }

  /** Called once a second. */
  synchronized void tick() {
    if (isReserved() && ++ticks > TICKS_UNTIL_START) {
      ask = null;
    }
  }
}
