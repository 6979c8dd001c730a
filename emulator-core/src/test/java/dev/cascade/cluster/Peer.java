package dev.cascade.cluster;

import dev.cascade.mesh.Mesh;
import dev.cascade.mesh.MeshBrokenException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** A worker JVM for tests that forwards messages from the previous member to the next. */
final class Peer {
  private Peer() {}

  /**
   * Joins and prints its notices.
   *
   * @param arguments seed, version, and perhaps host and folder with keys
   */
  public static void main(String[] arguments) {
    ClusterSettings settings =
        ClusterSettings.local().withSeed(arguments[0]).withNotices(System.out::println);
    if (arguments.length > 2) {
      settings =
          settings
              .withBind(arguments[2], arguments[2].startsWith("127.") ? 0 : 7400)
              .withKeys(Path.of(arguments[3]));
    }
    Cluster.join(settings, identity(arguments[1]), Peer::relay);
    System.out.println("joined");
  }

  static Map<String, String> identity(String version) {
    return new TreeMap<>(Map.of("version", version, "os.arch", "test"));
  }

  static void relay(byte[] task, Mesh mesh) {
    int next = (mesh.self() + 1) % mesh.size();
    try {
      while (true) {
        mesh.send(next, mesh.receive(mesh.self() - 1));
      }
    } catch (MeshBrokenException end) {
      // the coordinator has closed the mesh, or a member was lost
    }
  }
}
