package dev.cascade.jvm.process;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Recognizes a carrier that the real JVM has stopped for a thread which waits in emulated time. */
final class Hangs {
  static final boolean IS_DEBUGGED =
      ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
          .anyMatch(option -> option.contains("jdwp"));

  /** Looks without CPU time, after which an initializer is blamed; the JVM shows no such wait. */
  private static final int STILL_LOOKS = 10;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final Carrier carrier;
  private final GuestJvm jvm;
  private long cpuNanos;
  private int stillLooks;
  private boolean wasBlocked;

  Hangs(Carrier carrier, GuestJvm jvm) {
    this.carrier = carrier;
    this.jvm = jvm;
  }

  /** Returns null while it may still get on. */
  @Nullable String look() {
    ThreadInfo info = threads.getThreadInfo(carrier.thread().threadId());
    if (info == null || info.isSuspended()) {
      return null;
    }
    long before = cpuNanos;
    cpuNanos = threads.getThreadCpuTime(carrier.thread().threadId());
    stillLooks = cpuNanos == before ? stillLooks + 1 : 0;
    boolean isBlocked =
        info.getLockOwnerId() >= 0
            && Thread.getAllStackTraces().keySet().stream()
                .anyMatch(
                    one ->
                        one.threadId() == info.getLockOwnerId()
                            && one instanceof PlatformCarrier.Real owner
                            && !owner.carrier.hasBaton
                            && Objects.equals(owner.carrier.engine, carrier.engine));
    if (isBlocked && wasBlocked) {
      return "A thread needs the JDK's lock of a %s, with which another thread waits. This wait cannot be emulated. Maybe guard that object by a lock of your own?"
          .formatted(info.getLockInfo().getClassName());
    }
    wasBlocked = isBlocked;
    return stillLooks >= STILL_LOOKS
            && jvm.statics().hasRealInitializer()
            && carrier.inside != null
            && info.getThreadState() == Thread.State.RUNNABLE
        ? "A lambda or reflection needs a class whose static initializer waits in another thread. This wait cannot be emulated. Maybe start that thread after the initializer?"
        : null;
  }
}
