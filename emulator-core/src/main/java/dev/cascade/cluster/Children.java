package dev.cascade.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Worker JVMs that this one starts for itself, and ends with itself. The program in them calls
 * {@link Parent#settings} for the way to this cluster and {@link Parent#endWithParent}.
 */
public final class Children implements AutoCloseable {
  private static final Duration JOIN_WITHIN = Duration.ofSeconds(60);

  private final List<Child> children = new ArrayList<>();

  private Children() {}

  /**
   * Starts JVMs and waits until all have joined.
   *
   * @param count number of JVMs
   * @param command program and arguments; nothing is added
   * @param output receives each line that they write to stdout or stderr
   * @throws ClusterException if one ends or does not join; the others are ended, too
   */
  public static Children start(
      Cluster cluster, int count, List<String> command, Consumer<String> output) {
    Children started = new Children();
    try {
      for (int i = 0; i < count; i++) {
        started.children.add(Child.start(cluster, command, output));
      }
      started.awaitJoined(cluster);
      return started;
    } catch (RuntimeException failed) {
      started.close();
      throw failed;
    }
  }

  private void awaitJoined(Cluster cluster) {
    boolean joined =
        cluster.await(
            JOIN_WITHIN,
            () -> {
              children.forEach(Child::requireAlive);
              return children.stream().allMatch(child -> cluster.hasMember(child.label));
            });
    if (!joined) {
      throw new ClusterException(
          "Not all worker JVMs joined within %d s.".formatted(JOIN_WITHIN.toSeconds()));
    }
  }

  /** Returns the process IDs, in start order. */
  public List<Long> processes() {
    return children.stream().map(child -> child.process.pid()).toList();
  }

  /** Ends these JVMs and no other. */
  @Override
  public void close() {
    children.forEach(child -> child.process.destroy());
    children.forEach(Child::awaitEnd);
  }

  private static final class Child {
    private static final int LINES_KEPT = 20;
    private static final int END_WITHIN_SECONDS = 2;

    private final String label;
    private final Process process;
    private final ArrayDeque<String> lastLines = new ArrayDeque<>();
    private final Thread reader;

    private Child(String label, Process process, Consumer<String> output) {
      this.label = label;
      this.process = process;
      this.reader = new Thread(() -> read(output), "cascade-child-output");
      reader.setDaemon(true);
    }

    static Child start(Cluster cluster, List<String> command, Consumer<String> output) {
      String label = "child-" + ClusterKey.random();
      // Java says on stdout why it cannot start.
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().putAll(cluster.environmentOfChild(label));
      try {
        Child child = new Child(label, builder.start(), output);
        child.reader.start();
        return child;
      } catch (IOException missing) {
        throw new ClusterException("No worker JVM could be started: " + missing.getMessage());
      }
    }

    private void read(Consumer<String> output) {
      try (BufferedReader lines =
          new BufferedReader(
              new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          synchronized (lastLines) {
            lastLines.add(line);
            if (lastLines.size() > LINES_KEPT) {
              lastLines.remove();
            }
          }
          output.accept(line);
        }
      } catch (IOException closed) {
        // the process was ended
      }
    }

    void requireAlive() {
      if (process.isAlive()) {
        return;
      }
      awaitEnd();
      String said;
      synchronized (lastLines) {
        said = String.join("\n  ", lastLines);
      }
      throw new ClusterException(
          "A worker JVM ended with exit code %d before it had joined.%s"
              .formatted(process.exitValue(), said.isEmpty() ? "" : " It said:\n  " + said));
    }

    void awaitEnd() {
      try {
        if (!process.waitFor(END_WITHIN_SECONDS, TimeUnit.SECONDS)) {
          process.destroyForcibly().waitFor();
        }
        reader.join(TimeUnit.SECONDS.toMillis(END_WITHIN_SECONDS));
      } catch (InterruptedException interrupted) {
        process.destroyForcibly();
        Thread.currentThread().interrupt();
      }
    }
  }
}
