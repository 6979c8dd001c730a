package dev.cascade.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JVM that has started this one as one of its {@link Children}. */
public final class Parent {
  /** Exit code of a JVM whose parent has ended: the one for lost workers. */
  private static final int PARENT_LOST = 4;

  private static final String SEED = "CASCADE_CLUSTER_SEED";
  private static final String HOST = "CASCADE_CLUSTER_HOST";
  private static final String SECRET = "CASCADE_CLUSTER_SECRET";
  private static final String KEYS = "CASCADE_CLUSTER_KEYS";
  private static final String LABEL = "CASCADE_CLUSTER_LABEL";

  private Parent() {}

  /** Returns a child's join settings as environment variables, which other users cannot read. */
  static Map<String, String> environment(ClusterSettings settings, String address, String label) {
    Map<String, String> environment = new LinkedHashMap<>();
    environment.put(SEED, address);
    environment.put(HOST, settings.host());
    environment.put(SECRET, settings.secret());
    environment.put(KEYS, settings.keys() == null ? "" : settings.keys().toString());
    environment.put(LABEL, label);
    return environment;
  }

  /** How to join the parent's cluster; null if this JVM was not started as a child. */
  public static @Nullable ClusterSettings settings() {
    String seed = System.getenv(SEED);
    if (seed == null || seed.isEmpty()) {
      return null;
    }
    String keys = variable(KEYS);
    return ClusterSettings.local()
        .withBind(variable(HOST), 0)
        .withSeed(seed)
        .withSecret(variable(SECRET))
        .withKeys(keys.isEmpty() ? null : Path.of(keys))
        .withLabel(variable(LABEL));
  }

  private static String variable(String name) {
    String value = System.getenv(name);
    return value == null ? "" : value;
  }

  /**
   * Ends this JVM with exit code 4 as soon as its parent has ended, in whatever way. The parent
   * holds the other end of stdin, which the operating system then closes.
   */
  public static void endWithParent() {
    Thread thread = new Thread(Parent::awaitEnd, "cascade-parent");
    thread.setDaemon(true);
    thread.start();
  }

  private static void awaitEnd() {
    try {
      while (System.in.read() >= 0) {
        // the parent sends no data
      }
    } catch (IOException closed) {
      // treat as end of input
    }
    System.err.println("cascade: the process that started this worker has ended, so it ends, too.");
    Runtime.getRuntime().halt(PARENT_LOST);
  }
}
