package dev.cascade.models.program;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.LowLevel;
import dev.cascade.engine.PodControl;
import dev.cascade.engine.PrintedLines;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.Size;
import dev.cascade.node.Surroundings;
import dev.cascade.node.internal.PodRoute;
import dev.cascade.os.fs.ContainerMounts;
import dev.cascade.os.fs.EmptyDirs;
import dev.cascade.os.fs.HostDisk;
import dev.cascade.os.net.HostNetwork;
import dev.cascade.os.net.Ipv4;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Lets the pods of a cluster run real programs. No API. */
public final class ProgramPods {
  /**
   * The tmpfs of a pod's sandbox; its size is containerd's defaultShmSize. No volume of a manifest
   * can have its name.
   */
  private static final MountConfig SHARED_MEMORY =
      new MountConfig(
          "/dev/shm",
          "_shm",
          true,
          new Size(64 << 20),
          null,
          false,
          new TreeMap<>(),
          ContainerMounts.Rights.OWNER);

  /**
   * What the nodes of a cluster need.
   *
   * @param places the programs that each container's first start waits for, by its full name
   */
  private record SetUp(PodBridges bridges, Map<String, StartOrder.Place> places) {}

  private ProgramPods() {}

  /**
   * Declares a cluster's real programs.
   *
   * @param firstPods the containers of a warm start, by the names in the facts
   */
  public static void place(
      Placement<?> placement,
      ClusterFacts facts,
      PodBridges bridges,
      Map<String, List<Address>> firstPods,
      Surroundings others) {
    Map<String, StartOrder.Place> places = new TreeMap<>();
    Map<String, List<Address>> first = new TreeMap<>();
    facts
        .programs()
        .forEach(
            (name, lifecycle) -> {
              String full = Reference.name(placement.entry(), name);
              places.put(full, new Dependencies(full, lifecycle, others).place());
              first.put(full, firstPods.getOrDefault(name, List.of()));
            });
    PodControl.place(placement, new SetUp(bridges, places), first);
  }

  /**
   * Gives a pod of the caller's node its address and ports, unless it has them.
   *
   * @param process the process of its main container
   */
  public static void open(
      Env<?> env, String deployment, String pod, String process, PodBridges.PodPorts ports) {
    PodBridges bridges = setUpOf(env, ports.cluster()).bridges();
    HostNetwork.startForPod(
        env,
        new PodRoute(Address.of(env.host().name(), process), pod, addressOf(ports.cluster(), pod)),
        deployment,
        network -> bridges.create(network, ports));
  }

  /**
   * Mounts the volumes of the caller's container, whose program has its files and has yet to run.
   *
   * @throws IllegalArgumentException if a path does not fit those files
   */
  static void mount(Env<?> env, ContainerStart start, Placeholders ofPod) {
    List<MountConfig> mounts = new ArrayList<>(start.mounts());
    if (mounts.stream().noneMatch(one -> one.path().matches("/+dev(/+shm)?/*"))) {
      mounts.addFirst(SHARED_MEMORY);
    }
    new ContainerMounts(
            (EmptyDirs) PodControl.filesOf(env, EmptyDirs::new),
            start.program(),
            start.memoryBytes(),
            mounts.stream().map(one -> one.forFiles(ofPod)).toList())
        .installOn(new HostDisk(env).volume);
  }

  /** Deletes the emptyDirs of some pods of the caller's node, given their main processes. */
  public static void deleteVolumes(Env<?> env, Predicate<String> isGone) {
    PodControl.eraseFiles(env, isGone);
  }

  /** Takes a pod's address away, after its containers have ended. */
  public static void close(Env<?> env, String process) {
    PodControl.stop(env, process);
  }

  /** Lets a container of a warm start begin, as far as its pod is concerned. */
  public static void release(Env<?> env, String process) {
    PodControl.signal(env, process, Supervisor.Signal.RELEASE);
  }

  /** Sends SIGTERM to a container of the caller's node. */
  public static void terminate(Env<?> env, String process) {
    PodControl.signal(env, process, Supervisor.Signal.TERMINATE);
  }

  /** Adds a line of Cascade's own to the programs' log. */
  public static void note(Env<?> env, String text) {
    ((LowLevel) env).print(PrintedLines.MARK + " " + text);
  }

  /** Returns a pod's address as text. */
  public static String addressText(String cluster, String pod) {
    return Ipv4.text(addressOf(cluster, pod));
  }

  /** No two pods of a cluster's deployments ever have one name, and so none have one address. */
  private static int addressOf(String cluster, String pod) {
    return Ipv4.ofHost(Reference.name(cluster, pod));
  }

  static StartOrder.Place placeOf(Env<?> env, String program) {
    return setUpOf(env, Reference.owner(program))
        .places()
        .getOrDefault(program, StartOrder.Place.ALONE);
  }

  private static SetUp setUpOf(Env<?> env, String cluster) {
    return PodControl.setUpOf(env, cluster, SetUp.class)
        .orElseThrow(
            () ->
                refusal(
                    "A step gives the cluster (%s) its first real program. Maybe declare that deployment in the topology, with replicas: 0?"
                        .formatted(cluster)));
  }

  /** Returns an exception that ends the run without a verdict. */
  public static RuntimeException refusal(String reason) {
    return new CannotEmulateException(new IllegalStateException(reason));
  }
}
