package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.Descriptor;
import dev.cascade.jvm.process.Descriptors;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Threads;
import java.io.FileDescriptor;
import java.io.IOException;

/** The native methods that the JDK's channels use for files, sockets and pipes alike. */
public final class DescriptorHooks {
  private static final String UNIX_FILE = "sun/nio/ch/UnixFileDispatcherImpl.";
  private static final String SOCKET = "sun/nio/ch/SocketDispatcher.";
  private static final String DATAGRAM = "sun/nio/ch/DatagramDispatcher.";
  private static final String ANY = "sun/nio/ch/UnixDispatcher.";

  /** The size of a {@code struct iovec}: an address and a length. */
  private static final int VECTOR_BYTES = 2 * Long.BYTES;

  /** A larger gathering call moves only a part, as it may. */
  private static final int GATHERED_MAX = 1 << 30;

  private DescriptorHooks() {}

  public static boolean isEmulated(FileDescriptor descriptor) {
    return Descriptors.isEmulated(Descriptors.numberOf(descriptor));
  }

  public static boolean isEmulatedNumber(int number) {
    return Descriptors.isEmulated(number);
  }

  /** Finds what the calling process has opened. */
  public static Descriptor of(FileDescriptor descriptor) throws IOException {
    return GuestJvm.current().descriptors().get(Descriptors.numberOf(descriptor));
  }

  @Hook(
      at = INSTEAD,
      of = {UNIX_FILE + "read0", SOCKET + "read0", DATAGRAM + "read0"},
      when = "isEmulated")
  public static int read(FileDescriptor descriptor, long address, int length) throws IOException {
    return of(descriptor).read(null, address, length);
  }

  @Hook(
      at = INSTEAD,
      of = {UNIX_FILE + "write0", SOCKET + "write0", DATAGRAM + "write0"})
  public static int write(FileDescriptor descriptor, long address, int length) throws IOException {
    return of(descriptor).write(null, address, length);
  }

  @Hook(
      at = INSTEAD,
      of = {UNIX_FILE + "readv0", SOCKET + "readv0", DATAGRAM + "readv0"},
      when = "isEmulated")
  public static long readScattered(FileDescriptor descriptor, long vectors, int count)
      throws IOException {
    byte[] all = new byte[totalOf(vectors, count)];
    int length = of(descriptor).read(all, Internals.BYTES, all.length);
    copy(all, length, vectors, true);
    return length;
  }

  @Hook(
      at = INSTEAD,
      of = {UNIX_FILE + "writev0", SOCKET + "writev0", DATAGRAM + "writev0"})
  public static long writeGathered(FileDescriptor descriptor, long vectors, int count)
      throws IOException {
    byte[] all = new byte[totalOf(vectors, count)];
    copy(all, all.length, vectors, false);
    return of(descriptor).write(all, Internals.BYTES, all.length);
  }

  private static int totalOf(long vectors, int count) {
    long total = 0;
    for (long i = 0; i < count; i++) {
      total += UNSAFE.getLong(null, vectors + i * VECTOR_BYTES + Long.BYTES);
    }
    return (int) Math.min(total, GATHERED_MAX);
  }

  private static void copy(byte[] all, int length, long vectors, boolean isToVectors) {
    long done = 0;
    for (long vector = vectors; done < length; vector += VECTOR_BYTES) {
      long address = UNSAFE.getLong(null, vector);
      long part = Math.min(length - done, UNSAFE.getLong(null, vector + Long.BYTES));
      if (isToVectors) {
        UNSAFE.copyMemory(all, Internals.BYTES + done, null, address, part);
      } else {
        UNSAFE.copyMemory(null, address, all, Internals.BYTES + done, part);
      }
      done += part;
    }
  }

  @Hook(at = INSTEAD, of = ANY + "preClose0", when = "isEmulated")
  public static void preClose(FileDescriptor descriptor) throws IOException {
    of(descriptor).preClose();
  }

  @Hook(at = INSTEAD, of = ANY + "close0", when = "isEmulated")
  public static void close(FileDescriptor descriptor) throws IOException {
    closeNumber(Descriptors.numberOf(descriptor));
  }

  @Hook(at = INSTEAD, of = UNIX_FILE + "closeIntFD", when = "isEmulatedNumber")
  public static void closeNumber(int number) throws IOException {
    GuestJvm.current().descriptors().close(number);
  }

  /** Names the thread that a closing channel must signal. */
  @Hook(at = INSTEAD, of = "sun/nio/ch/NativeThread.current")
  public static long nativeThread() {
    return Threads.idOf(GuestThread.current().thread());
  }

  @Hook(at = INSTEAD, of = "sun/nio/ch/NativeThread.current0")
  public static long carrierThread() {
    return nativeThread();
  }

  @Hook(at = INSTEAD, of = "sun/nio/ch/NativeThread.signal")
  public static void signal(long id) {
    GuestJvm.current().threads().all().stream()
        .filter(one -> Threads.idOf(one.thread()) == id)
        .forEach(GuestThread::wake);
  }
}
