package dev.cascade.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.cascade.mesh.Mesh;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worker JVMs that belong to the one that started them. */
@Tag("alone")
class ChildrenIT {
  private static final Duration START = Duration.ofSeconds(60);

  /** A worker that lives as long as its parent. */
  static final class Child {
    private Child() {}

    public static void main(String[] arguments) {
      Parent.endWithParent();
      ClusterSettings settings = Objects.requireNonNull(Parent.settings());
      Cluster.join(settings, Peer.identity("1"), Peer::relay);
    }
  }

  /** Starts a child and prints its process number. */
  static final class Starter {
    private Starter() {}

    public static void main(String[] arguments) {
      Cluster cluster = Cluster.join(ClusterSettings.local(), Peer.identity("1"), null);
      Children children =
          Children.start(cluster, 1, TestJvm.command(Child.class), System.err::println);
      System.out.println("child " + children.processes().get(0) + ".");
    }
  }

  @Test
  void childrenWorkForTheirParentOnlyAndEndWithIt() {
    ClusterSettings settings = ClusterSettings.local().withRandomSecret();
    List<Long> processes;
    try (Cluster cluster = Cluster.join(settings, Peer.identity("1"), null)) {
      try (Children children =
              Children.start(cluster, 2, TestJvm.command(Child.class), line -> {});
          Mesh mesh = cluster.assemble(5, new byte[0])) {
        processes = children.processes();
        assertThat(mesh.size()).isEqualTo(3);
        ClusterSettings stranger =
            ClusterSettings.local()
                .withSeed(cluster.address())
                .withJoinWithin(Duration.ofSeconds(3));
        assertThatThrownBy(() -> Cluster.join(stranger, Peer.identity("1"), Peer::relay))
            .isInstanceOf(ClusterException.class)
            .hasMessageContaining(cluster.address());
        assertThat(cluster.workers()).isEqualTo(2);
      }
      assertThat(processes.stream().flatMap(pid -> ProcessHandle.of(pid).stream()))
          .noneMatch(ProcessHandle::isAlive);
    }
  }

  @Test
  void aChildThatFailsSaysWhy() {
    try (Cluster cluster = Cluster.join(ClusterSettings.local(), Peer.identity("1"), null)) {
      List<String> command = new ArrayList<>(TestJvm.command(Child.class));
      command.add(command.indexOf("-cp"), "-Xmx1k"); // the last limit counts
      assertThatThrownBy(() -> Children.start(cluster, 1, command, line -> {}))
          .isInstanceOf(ClusterException.class)
          .hasMessageContaining("exit code 1")
          .hasMessageContaining("heap");
    }
  }

  @Tag("long")
  @Test
  void aChildEndsWhenItsParentIsKilled() {
    try (TestJvm parent = TestJvm.start(Starter.class)) {
      await().atMost(START).until(() -> parent.text().matches("(?s).*child \\d+\\..*"));
      long child = Long.parseLong(parent.text().replaceFirst("(?s).*child (\\d+)\\..*", "$1"));
      assertThat(isRunning(child)).isTrue();
      parent.signal("KILL");
      await().atMost(Duration.ofSeconds(5)).until(() -> !isRunning(child));
    }
  }

  /** A zombie process (exited but not yet reaped) has no command. */
  private static boolean isRunning(long process) {
    return ProcessHandle.of(process).flatMap(found -> found.info().command()).isPresent();
  }

  /** Waits for its parent's end, and for nothing else. */
  static final class Orphan {
    private Orphan() {}

    public static void main(String[] arguments) throws InterruptedException {
      Parent.endWithParent();
      Thread.sleep(START.toMillis());
    }
  }

  @Test
  void anOrphanSaysInOneLineWhyItEnds() throws IOException, InterruptedException {
    try (TestJvm orphan = TestJvm.start(Orphan.class)) {
      orphan.process().getOutputStream().close();
      assertThat(orphan.process().waitFor()).isEqualTo(4);
      assertThat(orphan.text().lines())
          .singleElement()
          .asString()
          .startsWith("cascade: the process that started this worker has ended");
    }
  }
}
