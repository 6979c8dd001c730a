package dev.cascade.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;

/**
 * A JVM that runs commands one after another, each with a limit on the size of the files that it
 * writes. The kernel fails a write beyond it as it does on a full disk. Needs Linux's prlimit.
 */
final class LimitedJvm implements AutoCloseable {
  static final long UNLIMITED = -1;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Process process;
  private final BufferedReader answers;
  private final PrintStream commands;

  /** Starts it in a working directory. */
  LimitedJvm(Path folder) throws IOException {
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:-UsePerfData",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LimitedJvm.class.getName())
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    answers = process.inputReader(UTF_8);
    commands = new PrintStream(process.getOutputStream(), true, UTF_8);
  }

  static boolean isAvailable() throws InterruptedException {
    try {
      return new ProcessBuilder("prlimit", "--version").start().waitFor() == 0;
    } catch (IOException missing) {
      return false;
    }
  }

  /** Runs a command whose words are separated by spaces. */
  Cli.Said call(long fileBytesMax, String command) throws IOException, InterruptedException {
    String limit = "--fsize=" + (fileBytesMax == UNLIMITED ? "unlimited" : fileBytesMax) + ":";
    if (new ProcessBuilder("prlimit", "--pid=" + process.pid(), limit).start().waitFor() != 0) {
      throw new IOException("prlimit " + limit + " has failed.");
    }
    commands.println(command);
    String[] said = JSON.readValue(answers.readLine(), String[].class);
    return new Cli.Said(Integer.parseInt(said[0]), said[1], said[2]);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  public static void main(String[] none) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    PrintStream answers = new PrintStream(System.out, true, UTF_8);
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      StringWriter out = new StringWriter();
      StringWriter err = new StringWriter();
      int code =
          CascadeMain.execute(
              new PrintWriter(out, true), new PrintWriter(err, true), line.split(" ", -1));
      answers.println(JSON.writeValueAsString(List.of("" + code, out.toString(), err.toString())));
    }
    System.exit(0);
  }
}
