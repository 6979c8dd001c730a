package dev.cascade.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.cascade.mesh.Mesh;
import dev.cascade.mesh.MeshBrokenException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Machines that a cable connects, as network namespaces of this test. Needs root and {@code ip}; it
 * is skipped elsewhere.
 */
@Tag("alone")
class CutIT {
  private static final Duration START = Duration.ofSeconds(60);

  private static final String PREFIX = "cascade" + ProcessHandle.current().pid();
  private static final String SWITCH = PREFIX + "switch";
  private static final int MACHINES = 3;

  @TempDir Path scratch;

  private final List<TestJvm> jvms = new ArrayList<>();

  /** Works with two others until it is cut off, goes on alone, and finds them again. */
  static final class Coordinator {
    private Coordinator() {}

    public static void main(String[] arguments) {
      ClusterSettings settings =
          ClusterSettings.local().withBind(address(0), 7400).withKeys(Path.of(arguments[0]));
      Cluster cluster = Cluster.join(settings, Peer.identity("1"), null);
      System.out.println("formed.");
      cluster.awaitWorkers(2, START);
      try (Mesh mesh = cluster.assemble(5, new byte[0])) {
        System.out.println("works with " + mesh.size() + ".");
        mesh.receive(1);
      } catch (MeshBrokenException broken) {
        System.out.println("broken: " + broken.getMessage());
      }
      cluster.await(START, () -> cluster.workers() == 0);
      try (Mesh mesh = cluster.assemble(5, new byte[0])) {
        System.out.println("goes on with " + mesh.size() + ".");
      }
      // The others remove it now (stable-after), and it removes itself.
      cluster.await(Duration.ofSeconds(8), () -> false);
      System.out.println("removed.");
      cluster.awaitWorkers(2, START);
      try (Mesh mesh = cluster.assemble(5, new byte[0])) {
        System.out.println("again with " + mesh.size() + ".");
      }
      cluster.close();
      System.exit(0);
    }
  }

  private static String address(int machine) {
    return "10.231.77." + (machine + 1);
  }

  private static boolean ip(String command) {
    List<String> words = new ArrayList<>(List.of("ip"));
    words.addAll(List.of(command.split(" ")));
    try {
      return new ProcessBuilder(words)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException missing) {
      return false;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @BeforeEach
  void connectMachines() {
    assumeTrue(ip("netns add " + SWITCH), "network namespaces need root and ip");
    assertThat(ip("-n " + SWITCH + " link add bridge type bridge")).isTrue();
    assertThat(ip("-n " + SWITCH + " link set bridge up")).isTrue();
    for (int i = 0; i < MACHINES; i++) {
      String machine = PREFIX + i;
      assertThat(ip("netns add " + machine)).isTrue();
      assertThat(ip("-n " + machine + " link add eth0 type veth peer name port" + i)).isTrue();
      assertThat(ip("-n " + machine + " link set port" + i + " netns " + SWITCH)).isTrue();
      assertThat(ip("-n " + SWITCH + " link set port" + i + " master bridge up")).isTrue();
      assertThat(ip("-n " + machine + " addr add " + address(i) + "/24 dev eth0")).isTrue();
      assertThat(ip("-n " + machine + " link set eth0 up")).isTrue();
      assertThat(ip("-n " + machine + " link set lo up")).isTrue();
    }
  }

  @AfterEach
  void removeMachines() {
    jvms.forEach(TestJvm::close);
    for (int i = 0; i < MACHINES; i++) {
      ip("netns delete " + PREFIX + i);
    }
    ip("netns delete " + SWITCH);
  }

  private TestJvm start(int machine, Class<?> main, String... arguments) {
    TestJvm jvm = TestJvm.start(List.of("ip", "netns", "exec", PREFIX + machine), main, arguments);
    jvms.add(jvm);
    return jvm;
  }

  @Tag("long")
  @Test
  void aCoordinatorThatIsCutOffGoesOnAloneAndFindsTheOthersAgain() {
    Path keys = scratch.resolve("keys");
    ClusterKey.make(keys);
    TestJvm coordinator = start(0, Coordinator.class, keys.toString());
    await().atMost(START).until(() -> coordinator.text().contains("formed."));
    for (int i = 1; i < MACHINES; i++) {
      start(i, Peer.class, address(0) + ":7400", "1", address(i), keys.toString());
    }
    await().atMost(START).until(() -> coordinator.text().contains("works with 3."));

    ip("-n " + SWITCH + " link set port0 down");
    await()
        .atMost(Duration.ofSeconds(8))
        .until(() -> coordinator.text().contains("does not answer any more"));
    await().atMost(START).until(() -> coordinator.text().contains("goes on with 1."));
    await().atMost(START).until(() -> coordinator.text().contains("removed."));

    ip("-n " + SWITCH + " link set port0 up");
    await().atMost(START).until(() -> coordinator.text().contains("again with 3."));
  }
}
