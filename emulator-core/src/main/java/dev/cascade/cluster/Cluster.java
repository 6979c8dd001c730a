package dev.cascade.cluster;

import dev.cascade.cluster.Envelope.Answer;
import dev.cascade.cluster.Envelope.Ask;
import dev.cascade.cluster.Envelope.Ended;
import dev.cascade.cluster.Envelope.Ready;
import dev.cascade.cluster.Envelope.Sent;
import dev.cascade.cluster.Envelope.Start;
import dev.cascade.mesh.Mesh;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This JVM's part in a cluster of JVMs that lend themselves to coordinators.
 *
 * <p>Any JVM of the cluster can {@link #assemble} idle workers to a mesh, several times at once and
 * beside other coordinators. A worker serves one mesh at a time.
 */
public final class Cluster implements AutoCloseable {
  private final ClusterSettings settings;
  private final SortedMap<String, String> identity;
  private final Consumer<String> notices;
  private final Loan loan;
  private final Membership membership;

  private final Map<Long, ClusterMesh> meshes = new TreeMap<>();
  private final Map<Long, Assembly> assemblies = new TreeMap<>();
  private final SortedMap<String, String> refusals = new TreeMap<>();

  /** Each worker that was awaited or asked, by address, with the last reason why it was absent. */
  private final SortedMap<String, String> absences = new TreeMap<>();

  private volatile boolean keysDiffer;

  private Cluster(
      ClusterSettings settings, SortedMap<String, String> identity, @Nullable Worker worker) {
    this.settings = settings;
    this.identity = identity;
    this.notices = settings.notices();
    this.loan = new Loan(worker, identity, notices);
    this.membership =
        new Membership(settings, worker != null, new Events(), this::isIdle, this::tick);
  }

  /**
   * Joins a cluster or, without a seed, forms one.
   *
   * @param identity named values that must match in cooperating JVMs, such as versions
   * @param worker does the work of coordinators; null for a coordinator that lends nothing
   * @throws ClusterException if the address is taken, or the seed does not answer or has other keys
   */
  public static Cluster join(
      ClusterSettings settings, Map<String, String> identity, @Nullable Worker worker) {
    Cluster cluster = new Cluster(settings, JvmComparison.of(identity), worker);
    Membership membership = cluster.membership;
    membership.await(settings.joinWithin(), () -> membership.hasJoined() || cluster.keysDiffer);
    if (membership.hasJoined()) {
      return cluster;
    }
    cluster.close();
    if (cluster.keysDiffer) {
      throw new ClusterException(
          "The keys in (%s) differ from those of the cluster at (%s). Maybe copy the cluster's folder of keys to this machine?"
              .formatted(settings.keys(), settings.seed()));
    }
    throw new ClusterException(
        "No cluster answered at (%s) within %s s. Maybe start one there with: ./cascade node --bind %s (Both need the same --keys, or none.)"
            .formatted(settings.seed(), settings.joinWithin().toSeconds(), settings.seed()));
  }

  /** {@code HOST:PORT} at which others can join. */
  public String address() {
    return membership.address();
  }

  /** Number of reachable workers, idle or busy, without this JVM. */
  public int workers() {
    return membership.workers().size();
  }

  /** Waits for workers to join; returns whether {@code count} was reached. */
  public boolean awaitWorkers(int count, Duration atMost) {
    return membership.await(atMost, () -> candidates().size() >= count);
  }

  /** Returns the reachable workers, and remembers them for {@link #absentFrom}. */
  private List<String> candidates() {
    List<String> workers = membership.workers();
    synchronized (this) {
      workers.forEach(worker -> absences.putIfAbsent(worker, "was not asked"));
    }
    return workers;
  }

  /** Returns a sentence for each known worker that is in none of these meshes, with the reason. */
  public synchronized List<String> absentFrom(List<Mesh> assembled) {
    Map<String, String> absent = new TreeMap<>(absences);
    for (Mesh mesh : assembled) {
      ((ClusterMesh) mesh).addresses().forEach(absent::remove);
    }
    return absent.entrySet().stream()
        .map(one -> one.getKey() + " " + one.getValue() + ".")
        .toList();
  }

  private synchronized void absent(String worker, String why) {
    absences.computeIfPresent(worker, (address, before) -> why);
  }

  /** Waits for a condition, rechecking it on membership changes and every 500 ms. */
  boolean await(Duration atMost, BooleanSupplier ready) {
    return membership.await(atMost, ready);
  }

  /** Whether a JVM with this label is reachable. */
  boolean hasMember(String label) {
    return !membership.withLabel(label).isEmpty();
  }

  /** Whether the cluster has removed the JVM at an address because nobody could reach it. */
  boolean hasRemoved(String other) {
    return membership.lost().contains(other);
  }

  Map<String, String> environmentOfChild(String label) {
    return Parent.environment(settings, address(), label);
  }

  /** A sentence for each worker that would not work for this JVM because its identity differs. */
  public synchronized List<String> refusals() {
    return List.copyOf(refusals.values());
  }

  /**
   * Asks idle workers for help with a task. Those that accept become members 1 and up of a new
   * mesh. This JVM is member 0, and the only member if no worker is idle.
   */
  public Mesh assemble(int workersMax, byte[] task) {
    TreeSet<String> leftOut = new TreeSet<>();
    while (true) {
      long id = membership.newId();
      Assembly assembly = new Assembly(id, address(), membership::post);
      synchronized (this) {
        assemblies.put(id, assembly);
      }
      try {
        ClusterMesh mesh = assemble(id, assembly, workersMax, leftOut);
        if (mesh != null) {
          for (int i = 1; i < mesh.size(); i++) {
            mesh.send(i, task);
          }
          return mesh;
        }
      } finally {
        synchronized (this) {
          assemblies.remove(id);
        }
      }
    }
  }

  /** One attempt; null if a worker accepted and then fell silent, which is left out next time. */
  private @Nullable ClusterMesh assemble(
      long id, Assembly assembly, int workersMax, Set<String> leftOut) {
    List<String> candidates = new ArrayList<>(candidates());
    candidates.removeAll(leftOut);
    List<Answer> accepted =
        assembly.ask(candidates, workersMax, identity, this::refused, this::absent);
    List<String> addresses = new ArrayList<>(List.of(address()));
    List<String> names = new ArrayList<>(List.of(name()));
    for (Answer answer : accepted) {
      addresses.add(answer.from());
      names.add(answer.text());
    }
    ClusterMesh mesh = open(id, 0, List.copyOf(addresses), List.copyOf(names));
    for (int i = 1; i < addresses.size(); i++) {
      membership.post(addresses.get(i), new Start(id, i, mesh.addresses(), names));
    }
    SortedSet<Integer> missing = assembly.awaitReady(accepted.size());
    if (missing.isEmpty()) {
      return mesh;
    }
    for (int member : missing) {
      leftOut.add(addresses.get(member));
      absent(addresses.get(member), "accepted the work but did not start it");
    }
    mesh.end("%s did not start.".formatted(names.get(missing.first())));
    return null;
  }

  private synchronized void refused(Answer answer) {
    if (refusals.put(answer.from(), answer.text()) == null) {
      notices.accept("refused: " + answer.text());
    }
  }

  private String name() {
    return "%s (process %d)".formatted(address(), ProcessHandle.current().pid());
  }

  private ClusterMesh open(long id, int self, List<String> addresses, List<String> names) {
    // Only a parent and its children have a secret.
    boolean isLocal =
        !settings.secret().isEmpty()
            && settings.keys() == null
            && addresses.stream().allMatch(address -> address.startsWith(DirectMesh.HOST + ":"));
    ClusterMesh mesh = new ClusterMesh(id, self, addresses, names, isLocal, membership::post);
    mesh.onEnd(() -> ended(id));
    synchronized (this) {
      meshes.put(id, mesh);
    }
    // The coordinator watches all workers, and each watches the coordinator.
    for (String watched :
        self == 0 ? addresses.subList(1, addresses.size()) : addresses.subList(0, 1)) {
      mesh.onEnd(membership.lifeline(watched));
    }
    return mesh;
  }

  private synchronized void ended(long mesh) {
    meshes.remove(mesh);
  }

  private synchronized List<ClusterMesh> openMeshes() {
    return List.copyOf(meshes.values());
  }

  /** Whether this JVM has no mesh, assembles none and is reserved for none. */
  private boolean isIdle() {
    if (loan.isReserved()) {
      return false;
    }
    synchronized (this) {
      return meshes.isEmpty() && assemblies.isEmpty();
    }
  }

  private void tick() {
    loan.tick();
    openMeshes().forEach(ClusterMesh::tellSent);
  }

  /** Leaves the cluster; breaks the meshes that are left. */
  @Override
  public void close() {
    openMeshes().forEach(ClusterMesh::close);
    membership.close();
  }

  /** Handles cluster events on Pekko's threads. */
  private final class Events implements Membership.Listener {
    @Override
    public void arrived(Envelope envelope) {
      ClusterMesh mesh;
      Assembly assembly;
      synchronized (Cluster.this) {
        mesh = meshes.get(envelope.mesh());
        assembly = assemblies.get(envelope.mesh());
      }
      if (envelope instanceof Ask ask) {
        loan.asked(ask, address(), name(), answer -> membership.post(ask.from(), answer));
      } else if (envelope instanceof Start start) {
        start(start);
      } else if (envelope instanceof Answer || envelope instanceof Ready) {
        if (assembly != null) {
          assembly.answered(envelope);
        } else if (envelope instanceof Answer answer) {
          membership.post(answer.from(), new Ended(answer.mesh(), "The answer came too late."));
        }
      } else if (mesh != null) {
        mesh.arrived(envelope);
      } else if (envelope instanceof Ended) {
        loan.release(envelope.mesh());
      } else if (envelope instanceof Sent sent && !sent.answerTo().isEmpty()) {
        membership.post(sent.answerTo(), new Ended(sent.mesh(), address() + " ended the work."));
      }
    }

    private void start(Start start) {
      if (loan.begin(start.mesh())) {
        loan.work(open(start.mesh(), start.self(), start.addresses(), start.names()));
      }
    }

    @Override
    public void lost(String address, String why) {
      loan.lost(address);
      absent(address, why);
      for (ClusterMesh mesh : openMeshes()) {
        int member = mesh.addresses().indexOf(address);
        if (member >= 0 && member != mesh.self()) {
          mesh.lost(member, why);
        }
      }
    }

    @Override
    public void keysDiffer() {
      keysDiffer = true;
    }

    @Override
    public void changed() {
      membership.changed();
    }
  }
}
