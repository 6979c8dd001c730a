package dev.cascade.engine.agent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Java's ask in emulated time; no API. Scala turns its future into a stage that runs every
 * callback in the JDK's common pool. Rewritten, that class asks here for its executor.
 */
public final class AskStages {
  private static final ThreadLocal<@Nullable Executor> EMULATED = new ThreadLocal<>();

  /** Frames between an ask and the start of its timer, with a margin. */
  private static final int ASK_DEPTH = 24;

  private static volatile boolean isInstalled;

  private AskStages() {}

  /** Sets the executor of the callbacks that this thread adds, and returns the former one. */
  public static @Nullable Executor use(@Nullable Executor executor) {
    Executor former = EMULATED.get();
    EMULATED.set(executor);
    return former;
  }

  /** Called by the rewritten class. */
  public static Executor executorOf(CompletableFuture<?> stage) {
    Executor emulated = EMULATED.get();
    return emulated == null ? stage.defaultExecutor() : emulated;
  }

  /** Whether this thread is inside an ask of Pekko's Java API that would leave the emulation. */
  public static boolean isNeeded() {
    return !isInstalled
        && StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(frames -> frames.limit(ASK_DEPTH).anyMatch(AskStages::isJavaApi));
  }

  /** Told by its types, since Pekko's compiler inlines these methods into each other. */
  private static boolean isJavaApi(StackWalker.StackFrame frame) {
    return frame.getClassName().startsWith("org.apache.pekko.")
        && frame.getDescriptor().contains("Ljava/time/Duration;");
  }

  /**
   * Rewrites the class, once in a JVM.
   *
   * @throws IllegalStateException if that is impossible
   */
  public static synchronized void install() {
    if (isInstalled) {
      return;
    }
    Agent.use(
        StageRewriter::install,
        failed ->
            new IllegalStateException(
                ("Java's ask cannot run in emulated time in this JVM (%s). It needs"
                        + " a JVM that loads agents"
                        + " (-XX:+EnableDynamicAgentLoading).")
                    .formatted(failed),
                failed));
    isInstalled = true;
  }
}
