package dev.cascade.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A JVM that a test starts, with the test's class path. */
record TestJvm(Process process, Path output) implements AutoCloseable {
  static TestJvm start(Class<?> main, String... arguments) {
    return start(List.of(), main, arguments);
  }

  /** Starts it by another program, such as {@code ip netns exec}. */
  static TestJvm start(List<String> by, Class<?> main, String... arguments) {
    List<String> command = new ArrayList<>(by);
    command.addAll(command(main, arguments));
    try {
      Path output = Files.createTempFile("cascade-test-jvm", ".txt");
      output.toFile().deleteOnExit();
      return new TestJvm(
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start(),
          output);
    } catch (IOException refused) {
      throw new UncheckedIOException(refused);
    }
  }

  static List<String> command(Class<?> main, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m"));
    command.add("--sun-misc-unsafe-memory-access=allow"); // tests read its output
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(arguments));
    return command;
  }

  /** Returns the JVM's output so far. */
  String text() {
    try {
      return Files.readString(output);
    } catch (IOException refused) {
      throw new UncheckedIOException(refused);
    }
  }

  void signal(String name) {
    try {
      new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor();
    } catch (IOException refused) {
      throw new UncheckedIOException(refused);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
