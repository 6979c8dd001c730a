package dev.cascade.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.parallel.Swap;
import dev.cascade.mesh.Mesh;
import dev.cascade.mesh.MeshBrokenException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three members in this JVM, whose envelopes are method calls. */
@Timeout(60)
class WindowMeshTest {
  private static final List<String> NAMES = List.of("a", "b", "c");

  private final List<ClusterMesh> members = new ArrayList<>();

  @AfterEach
  void close() {
    members.forEach(Mesh::close);
  }

  private List<Mesh> connect(boolean isLocal) throws Exception {
    create(isLocal);
    return inEach(members, Mesh::forWindows);
  }

  private void create(boolean isLocal) {
    for (int i = 0; i < NAMES.size(); i++) {
      members.add(
          new ClusterMesh(
              1,
              i,
              NAMES,
              NAMES,
              isLocal,
              (to, envelope) -> {
                if (!(envelope instanceof Envelope.Ended)) {
                  members.get(NAMES.indexOf(to)).arrived(envelope);
                }
              }));
    }
  }

  private static <T> List<T> inEach(List<? extends Mesh> meshes, Function<Mesh, T> work)
      throws Exception {
    List<FutureTask<T>> tasks = new ArrayList<>();
    for (Mesh mesh : meshes) {
      tasks.add(start(() -> work.apply(mesh)));
    }
    List<T> results = new ArrayList<>();
    for (FutureTask<T> task : tasks) {
      results.add(task.get());
    }
    return results;
  }

  private static <T> FutureTask<T> start(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    new Thread(task).start();
    return task;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void membersSwapMessagesOfAnySizeAtOnce(boolean isLocal) throws Exception {
    List<Mesh> meshes = connect(isLocal);
    for (int size : new int[] {0, 1, Lane.CHUNK_BYTES, Lane.BYTES_MAX * 5 / 4 - 1, 7}) {
      byte[][] said = new byte[3][];
      for (int i = 0; i < said.length; i++) {
        said[i] = new byte[size + i];
        new Random(i).nextBytes(said[i]);
      }

      List<byte[][]> heard = inEach(meshes, mesh -> swap(mesh, said[mesh.self()]));

      for (int i = 0; i < said.length; i++) {
        assertThat(Arrays.mismatch(heard.get((i + 1) % 3)[i], said[i])).isNegative();
        assertThat(Arrays.mismatch(heard.get((i + 2) % 3)[i], said[i])).isNegative();
      }
    }
  }

  private static byte[][] swap(Mesh mesh, byte[] message) {
    return new Swap(mesh, new long[3])
        .run(new byte[][] {message, message, message}, new boolean[] {true, true, true});
  }

  @Test
  void waitEndsWithTheClustersReason() throws Exception {
    Mesh first = connect(true).get(0);
    FutureTask<byte[]> waiting = start(() -> first.receive(1));

    members.get(1).close();
    members.get(0).lost(1, "has ended");

    assertThatThrownBy(waiting::get)
        .cause()
        .isInstanceOf(MeshBrokenException.class)
        .hasMessage("b has ended.");
  }

  @Tag("incident")
  @Test
  void acceptEndsIfTheMemberBreaksOff() {
    create(true);

    members.get(1).send(0, new byte[1]);

    assertThatThrownBy(members.get(0)::forWindows)
        .hasMessage("b has broken off its part of the run.");
  }

  @Tag("incident")
  @Test
  void blockedSendEndsIfTheMemberBreaksOff() throws Exception {
    Mesh first = connect(true).get(0);
    byte[] message = new byte[Lane.CHUNK_BYTES];

    members.get(1).send(0, new byte[1]);

    assertThatThrownBy(
            () -> {
              while (true) {
                first.send(1, message); // until the socket's buffers are full
              }
            })
        .hasMessage("b has broken off its part of the run.");
  }

  @Tag("incident")
  @Test
  void memberThatBreaksOffIsNotAwaitedForever() throws Exception {
    Mesh first = connect(true).get(0);

    members.get(1).send(0, new byte[1]);

    assertThatThrownBy(() -> first.receive(1)).hasMessage("b has broken off its part of the run.");
  }
}
