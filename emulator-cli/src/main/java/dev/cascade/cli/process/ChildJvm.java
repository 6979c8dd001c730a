package dev.cascade.cli.process;

import dev.cascade.run.Jvms;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts Cascade in a child JVM. */
public final class ChildJvm {
  /** JVM options that change identity hashes, so a run that depends on their order diverges. */
  public static final List<String> OTHER_IDENTITY_HASHES =
      List.of(
          "-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=0");

  /** The hidden command that a JVM of {@code --jvms} runs. */
  public static final String WORKER = "worker";

  /** The entry point, by name as in the launcher: it depends on every package of the commands. */
  private static final String MAIN_CLASS = "dev.cascade.cli.CascadeMain";

  private ChildJvm() {}

  /** Returns the command line of a worker with the same JVM options and models. */
  public static List<String> workerCommand() {
    List<String> command = new ArrayList<>(Jvms.command(MAIN_CLASS));
    command.addAll(Models.arguments());
    command.add(WORKER);
    return command;
  }

  /** Runs a child JVM and returns its standard output; throws on a non-zero exit code. */
  public static String run(List<String> jvmOptions, List<String> arguments)
      throws IOException, InterruptedException {
    Process process = start(jvmOptions, arguments);
    String text;
    try (InputStream out = process.getInputStream()) {
      text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
    }
    int code = process.waitFor();
    if (code != 0) {
      throw new IllegalStateException(
          "The JVM that repeats the run ended with " + code + ". Its output is above.");
    }
    return text;
  }

  public static Process start(List<String> jvmOptions, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
    command.add("-XX:+EnableDynamicAgentLoading"); // for Pekko nodes; else Java warns
    String more = System.getenv("CASCADE_JAVA_OPTS");
    if (more != null && !more.isBlank()) {
      command.addAll(List.of(more.strip().split("\\s+")));
    }
    command.add("--sun-misc-unsafe-memory-access=allow"); // as the launcher does
    command.add("--enable-native-access=ALL-UNNAMED");
    command.add("-Dfile.encoding=UTF-8");
    command.add("-Dcascade.home=" + System.getProperty("cascade.home", "."));
    command.add(
        "-Dcascade.stderr.terminal=" + System.getProperty("cascade.stderr.terminal", "false"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(MAIN_CLASS);
    command.addAll(Models.arguments());
    command.addAll(arguments);
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }
}
