package dev.cascade.jvm.net;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.Descriptors;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.invoke.MethodHandle;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;

/** Pipes, and the waits for sockets. Selectors are the JDK's portable ones, on poll(2). */
@Confines(
    value = {"sun/nio/ch/EventFD", "sun/nio/ch/IOUtil", "sun/nio/ch/KQueue"},
    harmless = {"fdVal", "setfdVal", "fdLimit", "iovMax", "writevMax"})
public final class PollHooks {
  private static final String UTIL = "sun/nio/ch/IOUtil.";
  private static final String DATAGRAMS = "sun/nio/ch/DatagramChannelImpl";
  private static final Object PROVIDER =
      Internals.call(Internals.method("sun/nio/ch/PollSelectorProvider", "<init>"));
  private static final MethodHandle NUMBER = Internals.method("sun/nio/ch/SelChImpl", "getFDVal");

  // The layout of a struct pollfd, after its descriptor.
  private static final int WANTED = 4;
  private static final int PENDING = 6;
  private static final long ENTRY_BYTES = 8;

  private PollHooks() {}

  @Hook(at = INSTEAD, of = "sun/nio/ch/DefaultSelectorProvider.get")
  public static Object provider() {
    return PROVIDER;
  }

  @Hook(at = INSTEAD, of = UTIL + "configureBlocking")
  public static void setBlocking(FileDescriptor descriptor, boolean isBlocking) throws IOException {
    Pollable.of(descriptor).isBlocking = isBlocking;
  }

  @Hook(at = INSTEAD, of = "sun/nio/ch/Net.poll(Ljava/io/FileDescriptor;IJ)")
  public static int poll(FileDescriptor descriptor, int events, long millis) throws IOException {
    return Pollable.of(descriptor).await(events, Pollable.deadline(millis));
  }

  @Hook(at = INSTEAD, of = "sun/nio/ch/PollSelectorImpl.poll")
  public static int pollAll(long entries, int count, int millis) throws IOException {
    Runnable wake = GuestThread.current()::wake;
    List<Pollable.Watch> watches = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      long entry = entries + i * ENTRY_BYTES;
      watches.add(
          new Pollable.Watch(
              Pollable.of(UNSAFE.getInt(null, entry)),
              UNSAFE.getShort(null, entry + WANTED),
              wake));
    }
    Pollable.awaitAny(watches, Pollable.deadline(millis), false);
    int ready = 0;
    for (int i = 0; i < count; i++) {
      int events = watches.get(i).events();
      UNSAFE.putShort(null, entries + i * ENTRY_BYTES + PENDING, (short) events);
      ready += events == 0 ? 0 : 1;
    }
    return ready;
  }

  public static boolean isVirtual() {
    return GuestThread.current()
        .thread()
        .getClass()
        .getName()
        .equals("java.lang.ThreadBuilders$BoundVirtualThread");
  }

  /** The JDK would hand the wait to its pollers, which are real threads. */
  @Hook(
      at = INSTEAD,
      of = "sun/nio/ch/NioSocketImpl.park(Ljava/io/FileDescriptor;IJ)",
      when = "isVirtual")
  public static void parkAtSocket(Object socket, FileDescriptor descriptor, int events, long nanos)
      throws IOException {
    park(Pollable.of(descriptor), events, nanos, true);
  }

  @Hook(
      at = INSTEAD,
      of = {"sun/nio/ch/SelChImpl.park(IJ)", DATAGRAMS + ".park(IJ)"},
      when = "isVirtual")
  public static void parkAtChannel(Object channel, int events, long nanos) throws IOException {
    boolean isDatagramSocket =
        channel instanceof DatagramChannel
            && !UNSAFE.getBoolean(
                channel, UNSAFE.objectFieldOffset(channel.getClass(), "interruptible"));
    park(Pollable.of((int) Internals.call(NUMBER, channel)), events, nanos, isDatagramSocket);
  }

  private static void park(Pollable target, int events, long nanos, boolean reportsInterrupt)
      throws InterruptedIOException {
    GuestThread thread = GuestThread.current();
    Pollable.awaitAny(
        List.of(new Pollable.Watch(target, events, thread::wake)),
        nanos > 0 ? thread.deadlineAfter(nanos) : GuestThread.NEVER,
        true);
    if (reportsInterrupt && thread.isInterrupted()) {
      throw new InterruptedIOException();
    }
  }

  @Hook(at = INSTEAD, of = UTIL + "makePipe")
  public static long makePipe(boolean isBlocking) throws IOException {
    PipeEnd sink = new PipeEnd();
    sink.isBlocking = isBlocking;
    Descriptors descriptors = GuestJvm.current().descriptors();
    return ((long) descriptors.add(sink.other) << Integer.SIZE) | descriptors.add(sink);
  }

  @Hook(at = INSTEAD, of = UTIL + "write1")
  public static int writeByte(int number, byte value) throws IOException {
    return Pollable.of(number).write(new byte[] {value}, Internals.BYTES, 1);
  }

  @Hook(at = INSTEAD, of = UTIL + "drain")
  public static boolean drain(int number) throws IOException {
    return ((PipeEnd) Pollable.of(number)).unread.take(PipeEnd.CAPACITY_BYTES).length > 0;
  }

  @Hook(at = INSTEAD, of = UTIL + "drain1")
  public static int drainByte(int number) throws IOException {
    return ((PipeEnd) Pollable.of(number)).unread.take(1).length;
  }
}
