package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.folder.RunFolder;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scenario of docs/models/jvm.md, with a jar beside its file. */
@EnabledOnOs(OS.LINUX)
class JvmProgramIT {
  private static final String RING =
      """
      package com.example;
      import java.io.*;
      import java.net.*;
      public class Ring {
        public static void main(String[] arguments) throws Exception {
          String next = "ring-" + (Integer.parseInt(arguments[0]) % 3 + 1);
          if (arguments.length > 1 && !new File("/lock").mkdir()) throw new IOException("stale lock");
          if (Boolean.getBoolean("flaw")) new Thread(() -> Integer.parseInt("x")).start();
          ServerSocket server = new ServerSocket(7000);
          new Thread(() -> {
            while (true) {
              try (Socket peer = server.accept()) {
                peer.getOutputStream().write(answer());
              } catch (IOException broken) {}
            }
          }).start();
          while (true) {
            Thread.sleep(1000);
            try (Socket peer = new Socket()) {
              peer.connect(new InetSocketAddress(next, 7000), 300);
              System.out.println(next + " says " + peer.getInputStream().read());
            } catch (IOException broken) {
              System.out.println(next + " does not answer");
            }
          }
        }
        static int answer() { return new java.util.Random().nextInt(100); }
      }""";

  @TempDir private static Path folder;

  private final Cli cli = new Cli(folder);

  @BeforeAll
  static void build() throws IOException {
    String source = Files.writeString(folder.resolve("Ring.java"), RING).toString();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-cp", folder.toString(), source))
        .isZero();
    Path jar = Files.createDirectory(folder.resolve("lib")).resolve("ring.jar");
    try (FileSystem zip = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
      Files.move(
          folder.resolve("Ring.class"),
          Files.createDirectories(zip.getPath("com/example")).resolve("Ring.class"));
    }
  }

  private String file(UnaryOperator<String> change) throws IOException {
    String page = Files.readString(Path.of("../docs/models/jvm.md"));
    int start = page.indexOf("apiVersion");
    return cli.file("ring.yaml", change.apply(page.substring(start, page.indexOf("```", start))));
  }

  private Path latest() {
    return cli.runs().resolve("ring/latest");
  }

  private String hashAndLog(String file, String option, String value) throws IOException {
    Cli.Said said =
        cli.keeping("run", file, "--no-report", "--no-causes", "--no-why", option, value);
    assertThat(said.code()).as(said.out() + said.err()).isZero();
    assertThat(said.out()).contains("programs.log");
    return RunFolder.at(latest()).about().traceHash()
        + Files.readString(latest().resolve("programs.log"));
  }

  @Test
  void shardsAndJvmsGiveOneHashAndOneLog() throws IOException {
    String file = file(text -> text);
    String one = hashAndLog(file, "--shards", "1");

    assertThat(one)
        .containsSubsequence(
            "ring-2 ring-3 says",
            "=== power-cut: crash",
            "ring-3 does not answer",
            "ring-3 === starts Ring",
            "ring-2 ring-3 says");
    assertThat(cli.call("replay", latest().toString())).matches(said -> said.code() == 0);
    assertThat(hashAndLog(file, "--shards", "2")).isEqualTo(one);
    assertThat(hashAndLog(file, "--jvms", "2")).isEqualTo(one);
    assertThat(
            hashAndLog(
                file(text -> text.replace("jars: [lib/*]", "")),
                "--models",
                folder.resolve("lib").toString()))
        .isEqualTo(one);
  }

  private Cli.Said explore(String arguments) throws IOException {
    String file =
        file(
            text ->
                text.replace("\"{number}\"", arguments)
                    .replaceFirst("(?s)method:.*", "survives: {kinds: [kill]}\n"));
    return cli.keeping(
        "explore",
        file,
        "--shrink",
        folder.resolve("small-" + arguments.length() + ".yaml").toString());
  }

  @Test
  void exploreFindsAndShrinksAProgramThatStaysDown() throws IOException {
    Cli.Said said = explore("'1',locks");

    assertThat(said.code()).as(said.err()).isEqualTo(1);
    assertThat(said.out())
        .contains("programs recover", "shared; 1 of", "stale lock", "programs.log")
        .containsPattern("faults: \\d+ \\S+ 1\\b");
    // The saved run is the one that has checked the shrinking.
    Cli.Said replay = cli.call("replay", latest().toString());
    assertThat(replay.code()).as(replay.out() + replay.err()).isZero();
  }

  @Test
  void passCountsDeadThreadsAndNamesALog() throws IOException {
    String file =
        file(
            text ->
                text.replaceFirst(
                        "( +)jars:", "$1environment: {JAVA_TOOL_OPTIONS: -Dflaw=true}\n$0")
                    .replace("thread-failed", "jvm-exited"));
    Cli.Said search = cli.keeping("explore", file, "--runs", "2");
    Cli.Said replay = cli.call("replay", latest().toString());
    Cli.Said run =
        cli.keeping("run", file, "--no-report", "--no-causes", "--no-why", "--jvms", "2");

    // Three hosts start, and one starts again.
    assertThat(search.out())
        .as(search.err())
        .containsIgnoringWhitespaces("NumberFormatException: 8, in 2 of 2 runs", "programs.log");
    assertThat(run.out()).containsIgnoringWhitespaces("NumberFormatException: 4.", "programs.log");
    assertThat(replay.code()).as(replay.err()).isZero();
    assertThat(cli.keeping("explore", file, "--runs", "1", "-o", "json").out())
        .contains("warningRunFolder");
    assertThat(run.code()).isZero();
  }

  @Test
  void exploreKeepsTheLogOfAProgramThatNeverStarts() throws IOException {
    Cli.Said said = explore("one");

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).contains("never starts", "NumberFormatException", "programs.log");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--shards", "--jvms"})
  void runRejectsAProgramThatNeverStartsOnOneHost(String option) throws IOException {
    // Only the last host's number overflows an int.
    String file =
        file(
            text ->
                text.replace("replicas: 3", "replicas: 2")
                    .replace("ring-3", "ring-1")
                    .replace("{number}", "{number}200000000"));
    Cli.Said said = cli.keeping("run", file, "--no-report", option, "2");

    assertThat(said.code()).as(said.err()).isEqualTo(2);
    assertThat(said.err()).contains("never starts", "ring-2");
  }

  @Test
  void sweepRejectsACostOnlyIfNoLevelMatches() throws IOException {
    String file =
        file(
            text ->
                text.replace(
                    "[lib/*]",
                    "[lib/*]\n        costs: [{method: com.example.Ring.main, cpu: 1ms}, {method: com.example.Ring.answer, cpu: 1ms}]"));
    String late = "topology.ring.costs.0.cpu=1ms,1h"; // main then starts no thread
    Cli.Said some = cli.keeping("sweep", file, "--no-report", "--seeds", "1", "--set", late);
    Cli.Said none =
        cli.keeping(
            "sweep", file, "--no-report", "--seeds", "1", "--set", late.replace("1ms", "2h"));

    assertThat(some.code()).as(some.err()).isZero();
    assertThat(none.code()).isEqualTo(2);
    assertThat(none.err()).contains("(com.example.Ring.answer) matched no call");
  }

  @Test
  void auditAcceptsOnlyJarsOfModels() throws IOException {
    String file = file(text -> text);
    String refusal = "audit runs only code of --models";
    Cli.Said said = cli.keeping("audit", file);

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).containsIgnoringWhitespaces(refusal);
    assertThat(cli.keeping("audit", file, "--baseline", file).err())
        .containsIgnoringWhitespaces(refusal);
    String upgraded =
        file(text -> text.replace("jars: [lib/*]", "jars: [lib/*]\n        upgradeTo: [.]"));
    assertThat(cli.keeping("audit", upgraded, "--models", folder + "/./lib").err())
        .containsIgnoringWhitespaces("these jars (.)")
        .doesNotContain("(lib/*)");
  }

  @ParameterizedTest
  @CsvSource({
    "lib/*, lib, 11, Maybe add /* to it?",
    "lib/*, lib/*.jar, 11, a * alone",
    "jars: [lib/*], '', 12, has no jars",
    "example.Ring, Ring, 12, Maybe \"com.example.Ring\"?",
    "com.example.Ring, dev.cascade.cli.CascadeMain, 12, is not in the jars"
  })
  void mistakeIsShownAtItsLine(String right, String wrong, int line, String message)
      throws IOException {
    Cli.Said said = cli.call("validate", file(text -> text.replace(right, wrong)));

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.out()).contains("ring.yaml:" + line + ":").containsIgnoringWhitespaces(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"validate", "plan"})
  void readingLoadsNoAgent(String command) throws Exception {
    Process process =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-verbose:class",
                "-cp",
                System.getProperty("java.class.path"),
                CascadeMain.class.getName(),
                command,
                file(text -> text))
            .redirectErrorStream(true)
            .start();

    assertThat(process.inputReader().lines().filter(line -> line.contains("sun.instrument.")))
        .isEmpty();
    assertThat(process.waitFor()).isZero();
  }
}
