package dev.cascade.models.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeats the bugs that the search found in the newest releases, in plain JVMs on loopback. */
@OnLinux
@Tag("long")
@Tag("alone")
class FoundBugsRealityIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Each process, and the file with its standard error. */
  private final Map<Process, Path> errors = new LinkedHashMap<>();

  private final List<Integer> ports;
  private final Path folder;

  FoundBugsRealityIT(@TempDir Path folder) throws IOException {
    this.folder = folder;
    this.ports = List.copyOf(RealJvm.freePorts(9));
    Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n"); // asks no name server
  }

  @AfterEach
  void killAll() {
    errors.keySet().forEach(FoundBugsRealityIT::kill);
  }

  @Test
  void raftTermHasTwoLeadersAndReplicasDiverge() throws Exception {
    Process a = voter("a");
    Process b = voter("b");
    awaitState(a, "term=1 leads=true");
    write(a, "first");
    awaitState(b, "value=first");
    kill(b);
    awaitState(a, "view=[a]");
    Process c = voter("c");
    awaitState(c, "term=2", "value=first"); // this entry lowers its stored term to 1
    kill(c);
    assertThat(write(a, "unconfirmed")).contains("failed", "term=2 leads=true");
    kill(a);

    b = voter("b");
    voter("c");
    awaitState(b, "term=2 leads=true");
    assertThat(write(b, "confirmed")).doesNotContain("failed");

    awaitState(voter("a"), "committed=2 value=unconfirmed");
    awaitState(b, "committed=2 value=confirmed");
  }

  @Test
  void raftHasNoLeaderAfterAPauseOfItsCoordinator() throws Exception {
    List<Process> pair = pauseCoordinator();
    // Random addresses decide who coordinates after the merge, and b would start a vote.
    for (int left = 12; left > 0 && write(pair.get(1), "").contains("view=[b, a]"); left--) {
      killAll();
      pair = pauseCoordinator();
    }

    for (Process member : List.of(pair.get(0), pair.get(1), voter("c"))) {
      assertThat(write(member, "second")) // only a further view could start a vote
          .contains("failed", "view=[a, b, c]", "leads=false votes=false");
    }
  }

  /** Pauses a until its leader b steps down, and returns both once they have merged. */
  private List<Process> pauseCoordinator() throws Exception {
    Process leader = voter("b");
    voter("c");
    awaitState(leader, "leads=true");
    write(leader, "first"); // with the longer log, b wins although a coordinates
    killAll();
    Process a = voter("a");
    Process b = voter("b");
    awaitState(b, "view=[a, b]", "leads=true");
    awaitState(a, "value=first");

    RealJvm.signal(a, "STOP");
    awaitState(b, "view=[b]", "leads=false");
    RealJvm.signal(a, "CONT");
    await().atMost(PATIENCE).until(() -> !write(b, "").contains("view=[b]"));
    return List.of(a, b);
  }

  @Test
  void zooKeeperNoLongerStartsAfterAKillWhileItCatchesUp() throws Exception {
    server(1);
    server(2);
    server(3);
    fill(3, 1);
    killAll();
    server(1);
    server(2);
    fill(1, 400); // in a new epoch, and few enough for a catch-up without a snapshot
    long before = storedBytes(3);

    Process third = server(3);
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(2))
        .until(() -> storedBytes(3) > before + 1_000_000);
    kill(third);

    assertThat(server(3).onExit()).succeedsWithin(PATIENCE);
    assertThat(folder.resolve("zk-3.err")).content().contains("is older than the last zxid");
  }

  private Process voter(String name) throws Exception {
    Process voter =
        start(
            Workload.ELECTION,
            name,
            "RealVoter",
            name,
            ports.get("abc".indexOf(name)).toString(),
            "127.0.0.1[%d],127.0.0.1[%d],127.0.0.1[%d]".formatted(ports.toArray()));
    awaitState(voter, "view=");
    return voter;
  }

  private String write(Process voter, String value) throws IOException {
    String state = null;
    if (voter.isAlive()) {
      voter.outputWriter(UTF_8).append(value).append('\n').flush();
      state = voter.inputReader(UTF_8).readLine();
    }
    if (state == null) {
      throw new IOException("A voter has ended:\n" + Files.readString(errors.get(voter)));
    }
    return state;
  }

  private void awaitState(Process voter, String... parts) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(write(voter, "")).contains(parts));
  }

  private Process server(int number) throws Exception {
    String name = "zk-" + number;
    Path home = Files.createDirectories(folder.resolve(name));
    Files.writeString(home.resolve("myid"), Integer.toString(number));
    Files.writeString(
        home.resolve("zoo.cfg"),
        """
        initLimit=10
        syncLimit=5
        preAllocSize=64
        admin.enableServer=false
        server.1=127.0.0.1:%d:%d;127.0.0.1:%d
        server.2=127.0.0.1:%d:%d;127.0.0.1:%d
        server.3=127.0.0.1:%d:%d;127.0.0.1:%d
        """
                .formatted(ports.toArray())
            + "dataDir="
            + home);
    return start(
        Workload.REGISTER,
        name,
        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
        home + "/zoo.cfg");
  }

  private void fill(int server, int writes) throws Exception {
    String address = "127.0.0.1:" + ports.get(3 * server - 1);
    Process client =
        start(Workload.REGISTER, "client", "Filler", address, Integer.toString(writes));
    assertThat(client.onExit()).succeedsWithin(PATIENCE);
    assertThat(client.exitValue()).isZero();
  }

  private long storedBytes(int server) throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("zk-" + server + "/version-2"))) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  private Process start(Workload workload, String name, String main, String... arguments)
      throws Exception {
    Path error = folder.resolve(name + ".err");
    Process process =
        RealJvm.command(
                String.join(File.pathSeparator, workload.newestClassPath()),
                "-Xmx512m -XX:+UseSerialGC -Djdk.net.hosts.file=hosts",
                main,
                arguments)
            .directory(folder.toFile())
            .redirectError(error.toFile())
            .start();
    errors.put(process, error);
    return process;
  }

  private static void kill(Process process) {
    process.destroyForcibly().onExit().join();
  }
}
