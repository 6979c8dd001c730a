package dev.cascade.engine;

import dev.cascade.engine.host.Disks;
import dev.cascade.engine.host.HostFiles;
import dev.cascade.engine.host.Template;
import dev.cascade.engine.host.Templates;
import dev.cascade.network.HostSet;
import dev.cascade.network.LinkEnd;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.HostInfo;
import dev.cascade.node.HostSpec;
import dev.cascade.node.ProcessSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Manages the lifecycle of a shard's hosts and processes: start, stop and restart. */
final class Machines {
  private static final int NO_PLACE = -1;

  /** Makes the kernel of a host, by its entry. */
  final Map<String, Function<Env<Object>, HostKernel>> kernels = new TreeMap<>();

  /** The further names of entries, by these. */
  final Map<String, List<String>> aliases = new TreeMap<>();

  /** The volumes that hosts share; they need one shard. */
  HostFiles.@Nullable Shared sharedDisk;

  /** What the nodes of a cluster need for its real programs, by the cluster's entry. */
  final Map<String, Object> podSetUps = new TreeMap<>();

  /** The containers with real programs that start with the run, by the program's full name. */
  final Map<String, List<Address>> firstPods = new TreeMap<>();

  private final Shard shard;
  private final Templates templates = new Templates();
  private final Map<String, HostRuntime> hosts = new HashMap<>(); // lookups only
  private final Map<String, HostRuntime> byName = new TreeMap<>(); // for iteration
  private final ProcessTable processes = new ProcessTable();
  private @Nullable ActorTree actors;
  private List<HostInfo> unbooted = List.of();
  private int systemCreated;
  private @Nullable HostRuntime pendingHost;
  private @Nullable ProcessSpec<?> pendingSpec;
  private int pendingPlace = NO_PLACE;

  Machines(Shard shard) {
    this.shard = shard;
  }

  // ---- hosts

  /** Adds the initial hosts, registering all before the first one boots. */
  void populate(List<HostInfo> first) {
    for (HostInfo info : first) {
      shard.directory().add(info);
    }
    unbooted = first;
    if (!shard.inspection().scrutiny().bootsLater()) {
      bootFirstHosts();
    }
  }

  /** Boots the initial hosts, unless that is done. */
  void bootFirstHosts() {
    for (HostInfo info : unbooted) {
      bootIfOwn(info, Map.of());
    }
    unbooted = List.of();
  }

  /** Every shard applies the same change. */
  void apply(FleetChange change) {
    if (change instanceof FleetChange.Launch launch) {
      launch(launch);
    } else if (change instanceof FleetChange.Point point) {
      shard.directory().point(point.entry(), point.name());
    } else if (change instanceof FleetChange.Route route) {
      shard.directory().route(route.pod(), route.exists());
    } else if (change instanceof FleetChange.Terminate terminate) {
      shard.directory().remove(terminate.name());
      HostRuntime host = hosts.get(terminate.name());
      if (host != null && host.isUp()) {
        crash(host);
      }
    }
  }

  private void launch(FleetChange.Launch launch) {
    if (shard.directory().end(launch.host().name()) != null) {
      shard.guard().nameTaken(launch.asker(), launch.host().name());
      return;
    }
    shard.directory().add(launch.host());
    bootIfOwn(launch.host(), launch.arguments());
  }

  private void bootIfOwn(HostInfo info, Map<String, String> arguments) {
    LinkEnd end = shard.directory().end(info.name());
    if (end == null || !shard.owns(info.name())) {
      return;
    }
    HostRuntime before = hosts.get(info.name());
    Disks disks = new Disks(before == null ? null : before.disks());
    boot(info, end, disks, arguments, before, false);
  }

  /** Cuts a host's power: no peer is notified, and only synced files are sure to survive. */
  void crash(HostRuntime host) {
    host.releaseSendsOfEndedTurns();
    host.losePageCache();
    host.powerOff();
    shard.enter(null);
    actors().removeHost(host.name());
    shard.drain();
  }

  /** Shuts a host down cleanly; its kernel resets the accepted connections. */
  void shutDown(HostRuntime host) {
    host.releaseSendsOfEndedTurns();
    if (!host.kernels().isEmpty()) { // they close the sockets of their programs
      host.kill(host.info().entry());
      for (ProcessQueue queue : host.queues()) {
        if (queue.isProcess() && queue.top() == queue && host.podOf(queue) != null) {
          host.kill(queue.processName());
        }
      }
      shard.drain();
    }
    for (ProcessQueue queue : host.queues()) {
      if (!queue.isDead()) {
        queue.die();
      }
    }
    shard.enter(null);
    actors().removeHost(host.name());
    shard.drain(); // the kernel is still there to reset them
    host.disks().sync();
    host.powerOff();
  }

  /** Boots a host that had crashed. */
  void reboot(HostRuntime down) {
    LinkEnd end = shard.directory().end(down.name());
    if (end != null && !down.isUp()) {
      boot(down.info(), end, down.disks().afterReboot(), down.arguments(), down, true);
    }
  }

  private void boot(
      HostInfo info,
      LinkEnd end,
      Disks disks,
      Map<String, String> arguments,
      @Nullable HostRuntime before,
      boolean sameMachine) {
    Template template = templates.get(info);
    HostRuntime host = new HostRuntime(shard, info, end, template.spec(), disks, arguments);
    if (before != null) {
      host.succeed(before);
      if (sameMachine) {
        host.keepFaults(before);
      }
    }
    hosts.put(host.name(), host);
    byName.put(host.name(), host);
    shard.enter(null);
    actors().addHost(host);
    shard.drain();
    boot(host, template, new HostBoot(shard, host));
  }

  /** Restarts a process as defined by its host's boot; false if the boot has no such process. */
  boolean restart(HostRuntime host, String process) {
    HostBoot boot = new HostBoot(shard, host).only(process);
    boot(host, template(host), boot);
    return boot.hasStarted();
  }

  /** Restarts a process from within a turn on the same host. */
  boolean restartInTurn(HostRuntime host, String process) {
    HostBoot boot = new HostBoot(shard, host).only(process);
    start(host, template(host), boot);
    return boot.hasStarted();
  }

  private Template template(HostRuntime host) {
    return templates.get(host.info());
  }

  private void start(HostRuntime host, Template template, HostBoot boot) {
    template.boot().accept(boot);
    templates.guests(host.info().entry()).forEach(guest -> guest.accept(boot));
  }

  private void boot(HostRuntime host, Template template, HostBoot boot) {
    shard.enter(host);
    try {
      start(host, template, boot);
    } catch (RuntimeException e) { // the model's own code, though outside any turn
      shard.guard().unplanned(host.actor(), e);
    }
    shard.drain();
  }

  @Nullable HostRuntime host(String name) {
    return hosts.get(name);
  }

  /** Returns all past and present hosts of this shard, ordered by name. */
  Map<String, HostRuntime> hosts() {
    return Collections.unmodifiableMap(byName);
  }

  /** How many hosts have power. */
  int hostsUp() {
    return (int) hosts.values().stream().filter(HostRuntime::isUp).count();
  }

  /** Returns a host or, for an unknown name, a powered-off placeholder that drops messages. */
  HostRuntime hostOrGhost(String name) {
    HostRuntime host = hosts.get(name);
    if (host == null) {
      host = ghost(name);
      hosts.put(name, host);
      byName.put(name, host);
    }
    return host;
  }

  private HostRuntime ghost(String name) {
    HostInfo info = new HostInfo(name, "", "unknown", "");
    HostRuntime ghost =
        new HostRuntime(shard, info, LinkEnd.ANY, HostSpec.cores(1), new Disks(null), Map.of());
    ghost.powerOff();
    return ghost;
  }

  Templates templates() {
    return templates;
  }

  // ---- processes

  @Nullable ProcessQueue process(Address address) {
    return process(address.key());
  }

  /** The process whose address has this key. */
  @Nullable ProcessQueue process(long addressKey) {
    return processes.get(addressKey);
  }

  /** The process that a message is addressed to, unless its host's kernel takes it. */
  @Nullable ProcessQueue receiver(Message message) {
    HostRuntime host = hasKernels() ? hosts.get(message.to().host()) : null;
    HostKernel kernel = host != null && host.isUp() ? host.kernelAt(message.to()) : null;
    return kernel != null && kernel.takes(message.payload)
        ? kernel.queue()
        : process(message.toKey);
  }

  /** Whether the run has real programs, on hosts or in pods. */
  boolean hasKernels() {
    return !kernels.isEmpty() || !podSetUps.isEmpty();
  }

  /** The running processes of a set, by the names of their hosts and then by age. */
  List<Address> running(HostSet.Processes wanted) {
    List<Address> found = new ArrayList<>();
    for (HostRuntime host : byName.values()) {
      if (!host.isUp() || !wanted.hosts().contains(host.info())) {
        continue;
      }
      for (ProcessQueue queue : host.queues()) {
        Address address = queue.isProcess() && !queue.isDead() ? queue.address() : null;
        if (address != null && wanted.names().includes(address.process())) {
          found.add(address);
        }
      }
    }
    return found;
  }

  /** The next mailbox to be made is that of a host's own actor. */
  void expectHost(HostRuntime host) {
    pendingHost = host;
  }

  /** The next mailbox to be made is that of a process. */
  void expect(ProcessSpec<?> spec) {
    pendingSpec = spec;
  }

  /** The next mailbox to be made is that of an ordinary child. */
  void expectNothing() {
    pendingSpec = null;
  }

  /** Makes an actor with a number that was reserved for it. */
  <T> T inPlace(int creation, Supplier<T> spawn) {
    pendingPlace = creation;
    try {
      return spawn.get();
    } finally {
      pendingPlace = NO_PLACE;
    }
  }

  boolean isFillingPlace() {
    return pendingPlace != NO_PLACE;
  }

  /** Makes the mailbox of a new actor. */
  ProcessQueue createQueue(@Nullable ProcessQueue parent, String name, int boundedTo) {
    HostRuntime ownHost = pendingHost;
    ProcessSpec<?> spec = pendingSpec;
    pendingHost = null;
    pendingSpec = null;
    if (ownHost != null) {
      ProcessQueue queue = new ProcessQueue(shard, ownHost, parent, name, 0, boundedTo, null);
      ownHost.actor(queue);
      return queue;
    }
    HostRuntime host = parent == null ? null : parent.host();
    int creation =
        host == null
            ? systemCreated++
            : 1 + (isFillingPlace() ? pendingPlace : host.nextCreation());
    ProcessQueue queue = new ProcessQueue(shard, host, parent, name, creation, boundedTo, spec);
    CauseLog causes = shard.causes();
    if (causes != null) {
      causes.born(queue, shard.causeHost(), shard.causeTurn());
    }
    if (host != null) {
      host.joined(queue);
    }
    Address address = spec == null ? null : queue.address();
    if (address != null && host != null) {
      processes.put(address.key(), queue);
      shard.processFaults().onStart(host, address);
      shard.inspection().started(address);
    }
    return queue;
  }

  void unregister(ProcessQueue queue) {
    Address address = queue.isProcess() ? queue.address() : null;
    if (address != null) {
      processes.remove(address.key(), queue);
      shard.inboxes().close(address.key());
    }
  }

  /** Messages that wait in mailboxes. */
  long queued() {
    long count = 0;
    for (HostRuntime host : hosts.values()) { // a sum: any order will do
      for (ProcessQueue process : host.queues()) {
        count += process.pending();
      }
      ProcessQueue actor = host.actor();
      count += actor == null ? 0 : actor.pending();
    }
    return count;
  }

  /** Messages that have not left their hosts yet. */
  long leaving() {
    long count = 0;
    for (HostRuntime host : hosts.values()) { // a sum: any order will do
      count += host.leaving();
    }
    return count;
  }

  // ---- the actor system

  void actors(ActorTree newActors) {
    actors = newActors;
  }

  ActorTree actors() {
    ActorTree known = actors;
    if (known == null) {
      throw new IllegalStateException("The shard has no actor system yet.");
    }
    return known;
  }

  /** Terminates the actors, discarding their last messages. */
  void close() {
    if (actors == null) { // its start has failed
      return;
    }
    for (HostRuntime host : hosts().values()) {
      if (host.isUp()) {
        host.powerOff();
      }
    }
    shard.enter(null);
    actors().terminate();
    shard.drain();
  }

  HostFiles.Shared sharedDisk(Supplier<HostFiles.Shared> first) {
    if (sharedDisk == null) {
      sharedDisk = first.get();
    }
    return sharedDisk;
  }
}
