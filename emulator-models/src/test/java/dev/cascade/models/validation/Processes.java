package dev.cascade.models.validation;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** The real processes of one run, their ports on loopback, and their temporary folder. */
final class Processes implements AutoCloseable {
  static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /** Ports lie below Linux's ephemeral ones, so that no client takes that of a killed server. */
  private static final int FIRST_PORT = 20_000;

  private static final int PORTS = 12_000;
  private static final AtomicInteger NEXT_PORT = new AtomicInteger(new Random().nextInt(PORTS));
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\(([\\w-]+)\\)");

  /** PostgreSQL and PgBouncer refuse to run as root, and the others need not. */
  private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

  private final Path folder = Files.createTempDirectory("cascade-validation");
  private final Path logs;
  private final Map<String, String> values;
  private final Map<String, Integer> ports = new ConcurrentSkipListMap<>();
  private final Map<String, List<String>> commands = new ConcurrentSkipListMap<>();
  private final Map<String, Process> running = new ConcurrentSkipListMap<>();
  private final Thread onExit = new Thread(this::stopAll);

  /** Keeps the programs' output in {@code logs}. */
  Processes(Path logs, Map<String, String> values) throws IOException {
    this.logs = Files.createDirectories(logs);
    this.values = values;
    Stream.of(logs.toFile().listFiles()).forEach(File::delete);
    if (IS_ROOT) {
      var users = folder.getFileSystem().getUserPrincipalLookupService();
      Files.setOwner(folder, users.lookupPrincipalByName("nobody"));
    }
    try {
      Runtime.getRuntime().addShutdownHook(onExit);
    } catch (IllegalStateException exiting) {
      stopAll();
      throw exiting;
    }
  }

  /** Starts the programs of a set-up in their order. */
  void startAll(Setup setup) throws IOException, InterruptedException {
    for (var entry : setup.programs().entrySet()) {
      Setup.Program program = entry.getValue();
      for (int number = Math.min(1, program.replicas()); number <= program.replicas(); number++) {
        program.software().start(entry.getKey() + (number == 0 ? "" : "-" + number), program, this);
      }
    }
    if (setup.application() != null) {
      setup.application().start(this);
    }
  }

  /** Returns the port that belongs to a name, a free one the first time. */
  int port(String name) {
    return ports.computeIfAbsent(name, unused -> freePort());
  }

  private static int freePort() {
    for (int tries = 0; tries < PORTS; tries++) {
      int port = FIRST_PORT + NEXT_PORT.getAndIncrement() % PORTS;
      try (ServerSocket socket = new ServerSocket(port, 1, LOOPBACK)) {
        return socket.getLocalPort();
      } catch (IOException taken) {
        // the next one may be free
      }
    }
    throw new IllegalStateException("No port from " + FIRST_PORT + " on is free.");
  }

  /** Replaces each {@code $(name)} by the set-up's value, or else by the port of that name. */
  private String filled(String text) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    values.containsKey(found.group(1))
                        ? filled(values.get(found.group(1)))
                        : Integer.toString(port(found.group(1)))));
  }

  void write(String file, String text) throws IOException {
    Files.writeString(folder.resolve(file), filled(text)).toFile().setReadable(true, false);
  }

  /** Copies a file into the programs' folder, where their user can read it. */
  void copy(Path file) throws IOException {
    Files.copy(file, folder.resolve(file.getFileName().toString()))
        .toFile()
        .setReadable(true, false);
  }

  Path log(String name) {
    return logs.resolve(name + ".log");
  }

  void define(String name, List<String> command) {
    commands.put(name, command);
  }

  /** Fails after the end of the run, as the folder is then gone. */
  synchronized void start(String name) throws IOException {
    running.put(name, launch(name, commands.get(name)));
  }

  /** Runs a command to its end. */
  void run(String name, List<String> command) throws IOException, InterruptedException {
    finish(name, command, launch(name, command));
  }

  /** Runs a command to its end as the user, whose settings and caches a package manager needs. */
  void install(String name, List<String> command) throws IOException, InterruptedException {
    finish(name, command, logged(name, new ProcessBuilder(command)));
  }

  private void finish(String name, List<String> command, Process process)
      throws IOException, InterruptedException {
    if (process.waitFor() != 0) {
      throw new IOException(command.get(0) + " failed. See " + log(name).toAbsolutePath());
    }
  }

  private Process launch(String name, List<String> command) throws IOException {
    List<String> whole = new ArrayList<>();
    if (IS_ROOT) {
      whole.addAll(List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups"));
    }
    command.forEach(word -> whole.add(filled(word)));
    ProcessBuilder builder = new ProcessBuilder(whole);
    builder.environment().clear(); // the user's PGPORT, ETCD_NAME or http_proxy would count
    builder.environment().put("PATH", "/usr/bin:/bin");
    return logged(name, builder);
  }

  private Process logged(String name, ProcessBuilder builder) throws IOException {
    return builder
        .directory(folder.toFile())
        .redirectInput(new File("/dev/null"))
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log(name).toFile()))
        .start();
  }

  void awaitPort(String name, int port) throws IOException {
    await(
        name,
        () -> {
          try (Socket socket = new Socket(LOOPBACK, port)) {
            return socket.isConnected();
          }
        });
  }

  /** Waits for a program until a condition holds without an exception, or the program ends. */
  void await(String name, Callable<Boolean> condition) throws IOException {
    try {
      Awaitility.await()
          .pollInSameThread()
          .dontCatchUncaughtExceptions()
          .atMost(Duration.ofMinutes(2))
          .ignoreExceptions()
          .until(() -> !running.get(name).isAlive() || condition.call());
    } catch (ConditionTimeoutException e) {
      throw new IOException(name + " is not ready. See " + log(name).toAbsolutePath(), e);
    }
    checkAlive();
  }

  /** Fails if a program has failed that no step has killed. */
  void checkAlive() throws IOException {
    for (var program : running.entrySet()) {
      if (!program.getValue().isAlive() && program.getValue().exitValue() != 0) {
        throw new IOException(
            program.getKey() + " has ended. See " + log(program.getKey()).toAbsolutePath());
      }
    }
  }

  void apply(Setup.Action action, String name) throws IOException, InterruptedException {
    switch (action) {
      case START -> start(name);
      case KILL -> signal("KILL", running.remove(name));
      case FREEZE -> signal("STOP", running.get(name));
      case THAW -> signal("CONT", running.get(name));
    }
  }

  /** Signals a process and its descendants, the parent first, so that it replaces no child. */
  private static void signal(String signal, Process process)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "kill -s " + signal + " \"$@\"", "sh"));
    command.add(Long.toString(process.pid()));
    process.descendants().forEach(child -> command.add(Long.toString(child.pid())));
    new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start().waitFor();
  }

  private synchronized void stopAll() {
    for (Process process : running.values()) {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly().onExit().join();
      children.forEach(ProcessHandle::destroyForcibly);
    }
    running.clear();
    try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
      files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    stopAll();
    Runtime.getRuntime().removeShutdownHook(onExit);
  }
}
