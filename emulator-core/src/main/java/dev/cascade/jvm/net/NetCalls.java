package dev.cascade.jvm.net;

import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.os.Errno;
import dev.cascade.os.net.HostNetwork;
import dev.cascade.os.net.NotEmulatedException;
import dev.cascade.os.net.OpenSockets;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls {@code os.net} from a program's thread, and turns its errors into the JDK's. */
final class NetCalls {
  private NetCalls() {}

  static HostNetwork network() {
    return HostNetwork.ofProcess(GuestJvm.current().env());
  }

  /**
   * Makes a call that has no errors, but may be refused. As on Linux, what it sends to its own
   * program arrives before it returns.
   */
  static <T extends @Nullable Object> T call(Supplier<T> call) {
    GuestThread thread = GuestThread.current();
    OpenSockets open = thread.jvm().part(ProcessSockets.class).open;
    return thread.systemCall(
        () -> {
          try {
            T result = call.get();
            open.deliverOwnPackets();
            return result;
          } catch (NotEmulatedException refused) {
            // The system call stops the thread, and the first failure is the one reported.
            thread
                .jvm()
                .fail(GuestJvm.refusal(String.valueOf(refused.getMessage()), List.of(thread)));
            throw refused;
          }
        });
  }

  /** Makes a call. The exception is created inside the emulation, with the program's stack. */
  static <T extends @Nullable Object> T call(
      Supplier<T> call, Function<Errno, IOException> exceptions) throws IOException {
    try {
      return call(call);
    } catch (Errno.Failure failure) {
      throw exceptions.apply(failure.errno);
    }
  }

  /** Makes a call without a result, and with the usual exceptions. */
  static void run(Runnable call) throws IOException {
    run(call, NetCalls::exceptionOf);
  }

  static void run(Runnable call, Function<Errno, IOException> exceptions) throws IOException {
    var unused =
        call(
            () -> {
              call.run();
              return true;
            },
            exceptions);
  }

  /** Chooses as handleSocketError in the JDK's Net.c does. */
  static IOException exceptionOf(Errno errno) {
    return switch (errno) {
      case EADDRINUSE, EADDRNOTAVAIL, EACCES -> new BindException(errno.text);
      case EHOSTUNREACH -> new NoRouteToHostException(errno.text);
      default -> new SocketException(errno.text);
    };
  }

  static int ipOf(InetAddress address) throws SocketException {
    if (address instanceof Inet6Address) {
      throw new SocketException("Protocol family unavailable");
    }
    return ByteBuffer.wrap(address.getAddress()).getInt();
  }
}
