package dev.cascade.jvm.net;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.GuestJvm;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Epoll, for asynchronous socket channels. Only the JDK of Linux has it, so no hook needs a target.
 */
@Confines("sun/nio/ch/EPoll")
public final class EpollHooks {
  private static final String EPOLL = "sun/nio/ch/EPoll";
  private static final int DELETE = 2;
  private static final int ONE_SHOT = 1 << 30;

  private EpollHooks() {}

  /** The layout of a struct epoll_event, which differs between processors. */
  private static final class Layout {
    static final long BYTES = (int) Internals.call(Internals.method(EPOLL, "eventSize"));
    static final int NUMBER = (int) Internals.call(Internals.method(EPOLL, "dataOffset"));
  }

  private record Interest(int number, Pollable.Watch watch, boolean isOneShot) {
    boolean isReady() {
      return !watch.target.isClosing && watch.events() != 0;
    }
  }

  private static final class Epoll extends Pollable {
    private final Map<Integer, Interest> interests = new LinkedHashMap<>();

    void remove(int number) {
      Interest old = interests.remove(number);
      if (old != null) {
        old.watch().stop();
      }
    }

    @Override
    int events() {
      return interests.values().stream().anyMatch(Interest::isReady) ? IN : 0;
    }

    @Override
    public int read(@Nullable Object base, long offset, int length) throws IOException {
      throw new IOException("Invalid argument");
    }

    @Override
    int writeSome(@Nullable Object base, long offset, int length) throws IOException {
      throw new IOException("Invalid argument");
    }

    @Override
    public void close() {
      List.copyOf(interests.keySet()).forEach(this::remove);
    }
  }

  @Hook(at = INSTEAD, of = EPOLL + ".create", isOptional = true)
  public static int create() throws IOException {
    return GuestJvm.current().descriptors().add(new Epoll());
  }

  @Hook(at = INSTEAD, of = EPOLL + ".ctl", isOptional = true)
  public static int control(int own, int operation, int number, int events) throws IOException {
    Epoll epoll = (Epoll) Pollable.of(own);
    epoll.remove(number);
    if (operation != DELETE) {
      Pollable.Watch watch = new Pollable.Watch(Pollable.of(number), events, epoll::changed);
      epoll.interests.put(number, new Interest(number, watch, (events & ONE_SHOT) != 0));
      watch.start();
      epoll.changed();
    }
    return 0;
  }

  @Hook(at = INSTEAD, of = EPOLL + ".wait", isOptional = true)
  public static int await(int own, long entries, int count, int millis) throws IOException {
    Epoll epoll = (Epoll) Pollable.of(own);
    epoll.await(Pollable.IN, Pollable.deadline(millis));
    List<Interest> ready =
        epoll.interests.values().stream().filter(Interest::isReady).limit(count).toList();
    long entry = entries;
    for (Interest one : ready) {
      UNSAFE.putInt(null, entry, one.watch().events());
      UNSAFE.putInt(null, entry + Layout.NUMBER, one.number());
      entry += Layout.BYTES;
      if (one.isOneShot()) {
        epoll.remove(one.number());
      }
    }
    return ready.size();
  }

  /**
   * A group would close its channels in the order of their descriptors' hashes, which differs
   * between runs.
   */
  @Hook(at = AFTER, of = "sun/nio/ch/Port.<init>")
  public static void orderChannels(Object group) {
    UNSAFE.putReference(
        group,
        UNSAFE.objectFieldOffset(Internals.type("sun/nio/ch/Port"), "fdToChannel"),
        new TreeMap<>());
  }
}
