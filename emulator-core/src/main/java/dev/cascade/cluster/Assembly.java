package dev.cascade.cluster;

import dev.cascade.cluster.Envelope.Answer;
import dev.cascade.cluster.Envelope.Ask;
import dev.cascade.cluster.Envelope.Ended;
import dev.cascade.cluster.Envelope.Ready;
import dev.cascade.cluster.Envelope.Reply;
import dev.cascade.mesh.MeshBrokenException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A coordinator's search for idle workers. Used by one thread; answers come from others. */
final class Assembly {
  /**
   * Timeout for a worker's answer. On a busy machine, a newly started JVM needs seconds for its
   * first answer. A JVM that has just stopped still counts as a member and costs the full timeout.
   */
  private static final long ANSWER_WITHIN_SECONDS = 10;

  private final long mesh;
  private final String address;
  private final BiConsumer<String, Envelope> post;
  private final BlockingQueue<Envelope> answers = new LinkedBlockingQueue<>();

  Assembly(long mesh, String address, BiConsumer<String, Envelope> post) {
    this.mesh = mesh;
    this.address = address;
    this.post = post;
  }

  void answered(Envelope answer) {
    answers.add(answer);
  }

  /**
   * Asks candidates in order, as many at a time as are still needed; returns the acceptances.
   *
   * @param onAbsence receives the address of each candidate that does not accept, and the reason
   */
  List<Answer> ask(
      List<String> candidates,
      int workersMax,
      SortedMap<String, String> identity,
      Consumer<Answer> onRefusal,
      BiConsumer<String, String> onAbsence) {
    ArrayDeque<String> notAsked = new ArrayDeque<>(candidates);
    TreeSet<String> asked = new TreeSet<>();
    List<Answer> accepted = new ArrayList<>();
    while (true) {
      while (accepted.size() + asked.size() < workersMax && !notAsked.isEmpty()) {
        String next = notAsked.remove();
        asked.add(next);
        post.accept(next, new Ask(mesh, address, identity));
      }
      if (asked.isEmpty()) {
        return accepted;
      }
      Envelope next = next();
      if (next == null) {
        for (String silent : asked) {
          post.accept(silent, new Ended(mesh, "The answer came too late."));
          onAbsence.accept(silent, "did not answer within " + ANSWER_WITHIN_SECONDS + " s");
        }
        asked.clear();
      } else if (next instanceof Answer answer && asked.remove(answer.from())) {
        if (answer.reply() == Reply.ACCEPTED) {
          accepted.add(answer);
        } else if (answer.reply() == Reply.REFUSED) {
          onRefusal.accept(answer);
          onAbsence.accept(answer.from(), "has another version, Java or set of models");
        } else {
          onAbsence.accept(answer.from(), "is busy with other work");
        }
      }
    }
  }

  /** Waits until members 1 to {@code workers} are ready; returns those that are not. */
  SortedSet<Integer> awaitReady(int workers) {
    TreeSet<Integer> missing = new TreeSet<>();
    for (int i = 1; i <= workers; i++) {
      missing.add(i);
    }
    while (!missing.isEmpty()) {
      Envelope next = next();
      if (next == null) {
        return missing;
      }
      if (next instanceof Ready ready) {
        missing.remove(ready.member());
      }
    }
    return missing;
  }

  private @Nullable Envelope next() {
    try {
      return answers.poll(ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new MeshBrokenException("The thread was interrupted while it waited for workers.");
    }
  }
}
