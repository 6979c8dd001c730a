package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.ChildJvm;
import dev.cascade.models.postgres.PostgresModel;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The real PostgreSQL gives one history on any number of threads and JVMs. */
@EnabledIf("dev.cascade.models.postgres.Postgres#isAvailable")
@Tag("long")
class PostgresCommandsIT {
  /** Speaks the protocol itself. Its rows show chance, times, pids and the order of sessions. */
  private static final String WRITER =
      """
      import java.io.*;
      import java.net.*;
      public class Writer {
        public static void main(String[] arguments) throws Exception {
          while (true) {
            for (String name : arguments) {
              try (Socket server = new Socket()) {
                server.connect(new InetSocketAddress(name + "-1", 5432), 300);
                server.setSoTimeout(300);
                ask(server, "", "\\0\\3\\0\\0user\\0root\\0database\\0" + name + "\\0\\0");
                ask(server, "Q", "insert into note values (random()) returning concat_ws(' ', "
                    + "current_catalog, 'stored', id, ctid, now(), pg_backend_pid())\\0");
              } catch (IOException down) {
                System.out.println(name + " is down");
              }
            }
            Thread.sleep(700);
          }
        }
        static void ask(Socket server, String type, String body) throws IOException {
          var out = new DataOutputStream(new BufferedOutputStream(server.getOutputStream()));
          out.writeBytes(type);
          out.writeInt(4 + body.length());
          out.writeBytes(body);
          out.flush();
          var in = new DataInputStream(server.getInputStream());
          for (int reply = 0; reply != 'Z'; ) {
            reply = in.readByte();
            String text = new String(in.readNBytes(in.readInt() - 4));
            if (reply == 'D') System.out.println(text.substring(6));
          }
        }
      }""";

  /** Two shards or JVMs get a server each. */
  private static final String NOTES =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: notes}
      spec:
        duration: 6s
        topology:
          - {name: a, model: postgres, config: {schema: [{sql: "create table note (id text)"}]}}
          - {name: b, model: postgres, config: {schema: [{sql: "create table note (id text)"}]}}
          - {name: app, model: jvm, replicas: 2, config: {main: Writer, arguments: [a, b]}}
        method:
          - {name: power-cut, at: 2s, action: crash, target: a-1, duration: 1s}
        properties:
          - {name: never-exits, never: "event('postgres-exited')"}
      """;

  @TempDir private static Path folder;

  private final Cli cli = new Cli(folder);

  @BeforeAll
  static void build() throws IOException {
    Path classes = Files.createDirectory(folder.resolve("classes"));
    String source = Files.writeString(classes.resolve("Writer.java"), WRITER).toString();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-cp", classes.toString(), source))
        .isZero();
  }

  private Cli.Said call(String command, String scenario, String... options) {
    List<String> all = new ArrayList<>(List.of(command, cli.file("notes.yaml", scenario)));
    all.addAll(List.of("--models", folder.resolve("classes").toString()));
    all.addAll(List.of(options));
    return cli.keeping(all.toArray(String[]::new));
  }

  private RunFolder latest() {
    return RunFolder.at(cli.runs().resolve("notes/latest"));
  }

  private String hashAndLog(String option, String value) throws IOException {
    Cli.Said said = call("run", NOTES, "--no-report", "--no-causes", "--no-why", option, value);
    assertThat(said.code()).as(said.out() + said.err()).isZero();
    return latest().about().traceHash()
        + latest().about().binaries()
        + Files.readString(latest().path().resolve("programs.log"));
  }

  @Test
  void shardsAndJvmsGiveOneHashAndOneLog() throws IOException {
    String one = hashAndLog("--shards", "1");

    assertThat(one)
        .containsSubsequence("a stored", "b stored", "=== power-cut", "a is down", "a stored");
    assertThat(hashAndLog("--shards", "2")).isEqualTo(one);
    assertThat(latest().about().shards()).isEqualTo(2);
    assertThat(hashAndLog("--jvms", "2")).isEqualTo(one);
    assertThat(latest().about().jvms()).hasSize(2).allMatch(jvm -> jvm.hosts() == 2);
  }

  /** Returns the hashes of four runs, of which several go on at once. */
  private List<String> hashesOfSeeds(String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of("--seeds", "1..4", "--no-report", "-o", "json"));
    all.addAll(List.of(options));
    Cli.Said said = call("run", NOTES, all.toArray(String[]::new));
    assertThat(said.code()).as(said.out() + said.err()).isZero();
    return RunJson.MAPPER.readTree(said.out()).findValuesAsText("traceHash");
  }

  @Test
  void runsOfABatchHaveTheirHashesInAnyJvm() throws IOException {
    List<String> here = hashesOfSeeds();

    assertThat(here).hasSize(4).doesNotHaveDuplicates();
    assertThat(hashAndLog("--seed", "3")).startsWith(here.get(2));
    assertThat(hashesOfSeeds("--jvms", "2")).isEqualTo(here);
  }

  @Test
  void searchHasOneResultInAnyNumberOfJvms() {
    String searched =
        NOTES
            .replaceFirst("(?s)method:.*", "survives: {kinds: [{kind: crash, targets: [a, b]}]}\n")
            .replace("6s", "10s");

    Cli.Said one = call("explore", searched, "--runs", "4");
    Cli.Said two = call("explore", searched, "--runs", "4", "--jvms", "2");

    assertThat(one.out()).contains("in 0 of 4 runs", "choices among");
    assertThat(two.out().replaceFirst("time .*", ""))
        .isEqualTo(one.out().replaceFirst("time .*", ""));
  }

  @Test
  void nodeTakesPartOnlyWithItsOwnersPermission() throws Exception {
    String alone = hashAndLog("--shards", "1");
    String installation = PostgresModel.installation().toString();

    withNode(List.of(), address -> assertThat(hashAndLog("--cluster", address)).isEqualTo(alone));
    assertThat(latest().about().lostJvms())
        .isNotEmpty()
        .allMatch(node -> node.reason().contains("node starts no Linux program"));
    withNode(
        List.of("--allow-binaries", installation),
        address -> assertThat(hashAndLog("--cluster", address)).isEqualTo(alone));
    assertThat(latest().about().jvms()).hasSize(2);
    assertThat(latest().about().lostJvms()).isEmpty();
  }

  private static void withNode(List<String> options, ThrowingConsumer<String> use)
      throws Exception {
    List<String> all = new ArrayList<>(List.of("node", "--models", folder + "/classes"));
    all.addAll(options);
    Process node = ChildJvm.start(List.of(), all);
    try {
      use.accept(node.inputReader().readLine().replaceFirst(".* at (\\S+) .*", "$1"));
    } finally {
      node.destroyForcibly().waitFor();
    }
  }
}
