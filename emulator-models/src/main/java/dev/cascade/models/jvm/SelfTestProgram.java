package dev.cascade.models.jvm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The program of the {@link SelfTest}. Without hooks it waits only briefly, and creates no file.
 */
final class SelfTestProgram {
  /** Only the emulated host has it. */
  static final String FILE = "/cascade-self-test/file";

  static final String DONE = "is emulated";

  private static final int WAIT_MILLIS = 100;

  private final Object monitor = new Object();
  private boolean isSignalled;

  private SelfTestProgram() {}

  public static void main(String[] arguments) {
    try {
      long began = System.currentTimeMillis();
      long beganNanos = System.nanoTime();
      Thread.sleep(WAIT_MILLIS);
      check(
          System.currentTimeMillis() - began == WAIT_MILLIS
              && Math.abs(System.nanoTime() - beganNanos - WAIT_MILLIS * 1_000_000L) < 1_000_000,
          "the clock");
      System.out.println(began);
      System.out.println(new Object().hashCode());
      new SelfTestProgram().checkThreads();
      checkFile();
      checkSocket();
      System.out.println(DONE);
    } catch (IOException | InterruptedException | RuntimeException failed) {
      throw new AssertionError(failed);
    }
  }

  private void checkThreads() throws InterruptedException {
    Thread other =
        new Thread() {
          @Override
          public void run() {
            synchronized (monitor) {
              isSignalled = true;
              monitor.notifyAll();
            }
          }
        };
    synchronized (monitor) {
      other.start();
      Thread.sleep(WAIT_MILLIS);
      check(!isSignalled && other.getState() == Thread.State.BLOCKED, "a monitor");
      System.out.println(System.identityHashCode(monitor)); // a lock may move the header
      for (int waits = 0; waits < 2 && !isSignalled; waits++) {
        monitor.wait(WAIT_MILLIS);
      }
    }
    other.join(WAIT_MILLIS);
    check(isSignalled && !other.isAlive(), "a thread");
  }

  private static void checkFile() throws IOException {
    Path file = Path.of(FILE);
    check(file.toFile().isFile() && Files.readString(file).equals("given"), "a file");
    Files.writeString(file, " twice", StandardOpenOption.APPEND);
    check(Files.readString(file).equals("given twice"), "a write");
  }

  private static void checkSocket() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket server = new ServerSocket(0, 1, loopback);
        Socket client = new Socket(loopback, server.getLocalPort());
        Socket accepted = server.accept()) {
      System.out.println(server.getLocalPort()); // a real one would not repeat
      accepted.setSoTimeout(WAIT_MILLIS);
      client.getOutputStream().write(1);
      check(accepted.getInputStream().read() == 1, "a socket");
    }
  }

  private static void check(boolean isEmulated, String part) {
    if (!isEmulated) {
      throw new AssertionError(part + " is not emulated");
    }
  }
}
