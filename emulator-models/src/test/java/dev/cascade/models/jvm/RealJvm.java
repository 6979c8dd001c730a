package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Starts another JVM of the running JDK. */
final class RealJvm {
  private RealJvm() {}

  static ProcessBuilder command(
      String classPath, String options, String main, String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath));
    command.addAll(List.of(options.split(" ")));
    command.add(main);
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
  }

  /** Starts it with the test's class path. */
  static Process start(String options, Class<?> main, String... arguments) throws IOException {
    return command(System.getProperty("java.class.path"), options, main.getName(), arguments)
        .start();
  }

  static List<String> run(String options, Class<?> main, String... arguments) throws Exception {
    return outputOf(start(options, main, arguments));
  }

  /** Returns the lines of its standard output, after a successful end. */
  static List<String> outputOf(Process process) throws Exception {
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      List<String> lines = output.lines().toList();
      assertThat(process.waitFor()).as("the exit status after %s", lines).isZero();
      return lines;
    } finally {
      process.destroyForcibly();
    }
  }

  static void signal(Process process, String name) throws Exception {
    Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start();
    assertThat(kill.waitFor()).isZero();
  }

  static Set<Integer> freePorts(int count) throws IOException {
    Set<Integer> ports = new LinkedHashSet<>();
    while (ports.size() < count) {
      try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        ports.add(socket.getLocalPort());
      }
    }
    return ports;
  }
}
