package dev.cascade.engine;

import dev.cascade.engine.census.Census;
import dev.cascade.engine.check.CostUse;
import dev.cascade.engine.check.Mishap;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.parallel.ThreadTime;
import dev.cascade.network.HostSet;
import dev.cascade.network.LinkFault;
import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A command from a run's coordinator to a JVM's paused shards. Orders are values, so they can run
 * in this JVM or another, and be replayed after a JVM is lost.
 *
 * @param <A> the answer type
 */
public sealed interface Order<A extends Record> {
  /** Executes the order on a JVM's shards. */
  A perform(ShardGroup group);

  /** The answer's class, for reading it. */
  Class<A> answer();

  /** An order that changes the emulated world and must be repeated in a replay. */
  sealed interface Deed extends Order<Done> {
    @Override
    default Class<Done> answer() {
      return Done.class;
    }
  }

  /** A deed on one host; only the JVM that runs the host is asked. */
  sealed interface OnHost extends Deed {
    String host();
  }

  // ---- answers

  /**
   * The result of a deed.
   *
   * @param failed the first failure of the JVM's shards
   * @param found whether the deed's target existed
   */
  record Done(@Nullable OrderedFailure failed, boolean found) {}

  /**
   * The state of the shards when they pause.
   *
   * @param failed the first failure of the JVM's shards
   * @param events number of events processed since the start
   * @param time CPU time of their threads since the start
   * @param gathered new metrics and records, if requested by another JVM
   */
  record Rest(
      @Nullable OrderedFailure failed, long events, ThreadTime time, @Nullable Gathered gathered) {}

  /** Hosts by name. */
  record Names(List<String> hosts) {}

  /** Processes by address. */
  record Addresses(List<Address> processes) {}

  /** A number. */
  record Amount(double value) {}

  // ---- time

  /**
   * Runs all events before a time, or until a shard of any JVM fails.
   *
   * @param requestsKept number of request spans to record; further requests are only counted
   * @param gathers whether the answer includes metrics and records
   */
  record Run(long untilNanos, int requestsKept, boolean gathers) implements Order<Rest> {
    @Override
    public Rest perform(ShardGroup group) {
      group.keepRequests(requestsKept);
      group.run(untilNanos);
      return new Rest(
          group.failed(), group.eventCount(), group.threadTime(), gathers ? group.gather() : null);
    }

    @Override
    public Class<Rest> answer() {
      return Rest.class;
    }
  }

  /** Advances all shard clocks to a time, such as that of a failure in another JVM. */
  record Reach(long timeNanos) implements Order<Done> {
    @Override
    public Done perform(ShardGroup group) {
      group.reach(timeNanos);
      return group.done(true);
    }

    @Override
    public Class<Done> answer() {
      return Done.class;
    }
  }

  // ---- questions

  /** Collects the metrics and records since the last collection. */
  record Gather() implements Order<Gathered> {
    @Override
    public Gathered perform(ShardGroup group) {
      return group.gather();
    }

    @Override
    public Class<Gathered> answer() {
      return Gathered.class;
    }
  }

  /** Asks for the counts of causes and effects since the start. */
  record TakeCensus() implements Order<Census> {
    @Override
    public Census perform(ShardGroup group) {
      return group.census();
    }

    @Override
    public Class<Census> answer() {
      return Census.class;
    }
  }

  /** Turns that hosts have had since the start, by name. */
  record Work(Map<String, Long> turns) {}

  /** Asks for each host's turn count, as a measure of its load. */
  record Measure() implements Order<Work> {
    @Override
    public Work perform(ShardGroup group) {
      return new Work(group.turns());
    }

    @Override
    public Class<Work> answer() {
      return Work.class;
    }
  }

  /** Asks for a JVM's statistics, including its time spent waiting for the others. */
  record Report() implements Order<Teamwork.Member> {
    @Override
    public Teamwork.Member perform(ShardGroup group) {
      return group.effort();
    }

    @Override
    public Class<Teamwork.Member> answer() {
      return Teamwork.Member.class;
    }
  }

  /** Failures in whole programs. */
  record Mishaps(List<Mishap> all) {}

  /** Asks for the failures in programs that have not ended the run. */
  record FindMishaps() implements Order<Mishaps> {
    @Override
    public Mishaps perform(ShardGroup group) {
      return new Mishaps(
          group.shards().stream()
              .flatMap(shard -> shard.inspection().programs().values().stream())
              .flatMap(life -> life.mishaps().stream())
              .toList());
    }

    @Override
    public Class<Mishaps> answer() {
      return Mishaps.class;
    }
  }

  /** The time until which programs have waited for others. */
  record HeldBack(long timeNanos) {}

  /** Asks when the last program was allowed to start. */
  record FindHeldBack() implements Order<HeldBack> {
    @Override
    public HeldBack perform(ShardGroup group) {
      return new HeldBack(
          group.shards().stream()
              .flatMap(shard -> shard.inspection().programs().values().stream())
              .mapToLong(ProgramLife::heldBackNanos)
              .max()
              .orElse(0));
    }

    @Override
    public Class<HeldBack> answer() {
      return HeldBack.class;
    }
  }

  /** Whole programs that are down. */
  record Outages(List<ProgramLife.Outage> programs) {}

  /** Asks at the end of a run which programs are down. */
  record FindOutages(long quietFromNanos, long endNanos) implements Order<Outages> {
    @Override
    public Outages perform(ShardGroup group) {
      return new Outages(
          group.shards().stream()
              .flatMap(shard -> shard.inspection().programs().values().stream())
              .flatMap(life -> life.outage(quietFromNanos, endNanos).stream())
              .toList());
    }

    @Override
    public Class<Outages> answer() {
      return Outages.class;
    }
  }

  /** Reasons for which a real JVM has not emulated its programs in full. */
  record JvmProblems(List<String> reasons) {}

  /** Asks for them at the end of a run. */
  record CheckJvm() implements Order<JvmProblems> {
    @Override
    public JvmProblems perform(ShardGroup group) {
      return new JvmProblems(
          group.shards().stream()
              .flatMap(shard -> shard.inspection().jvmProblem().stream())
              .toList());
    }

    @Override
    public Class<JvmProblems> answer() {
      return JvmProblems.class;
    }
  }

  /** The costs of whole programs. */
  record ProgramCosts(List<CostUse.OfHost> hosts) {}

  /** Asks at the end of a run what the costs of programs have matched. */
  record ListCosts() implements Order<ProgramCosts> {
    @Override
    public ProgramCosts perform(ShardGroup group) {
      return new ProgramCosts(
          group.shards().stream()
              .flatMap(shard -> shard.inspection().programs().values().stream())
              .map(life -> life.costs().of(life.shown()))
              .toList());
    }

    @Override
    public Class<ProgramCosts> answer() {
      return ProgramCosts.class;
    }
  }

  /** Counts messages and work. */
  record Count() implements Order<Counted> {
    @Override
    public Counted perform(ShardGroup group) {
      return group.count();
    }

    @Override
    public Class<Counted> answer() {
      return Counted.class;
    }
  }

  /** Selects the hosts that are powered on and, if a process is named, run it. */
  record WhichRun(List<String> hosts, @Nullable String process) implements Order<Names> {
    @Override
    public Names perform(ShardGroup group) {
      List<String> running = new ArrayList<>();
      for (String name : hosts) {
        HostRuntime host = group.host(name);
        if (host != null && host.isUp() && (process == null || host.isRunning(process))) {
          running.add(name);
        }
      }
      return new Names(running);
    }

    @Override
    public Class<Names> answer() {
      return Names.class;
    }
  }

  /** Finds the running processes of a set. */
  record WhichProcesses(HostSet.Processes wanted) implements Order<Addresses> {
    @Override
    public Addresses perform(ShardGroup group) {
      return new Addresses(
          group.shards().stream()
              .flatMap(shard -> shard.machines().running(wanted).stream())
              .toList());
    }

    @Override
    public Class<Addresses> answer() {
      return Addresses.class;
    }
  }

  /** Asks whether a fault of processes, of their links or of requests has met anything. */
  record HasReached(String name) implements Order<Done> {
    @Override
    public Done perform(ShardGroup group) {
      return group.done(
          group.shards().stream()
              .anyMatch(
                  shard ->
                      shard.processFaults().hasReached(name)
                          || shard.requestFaults().hasReached(name)
                          || shard.inspection().programFaults().hasReached(name)
                          || shard.transport().network().hasReached(name + "/")));
    }

    @Override
    public Class<Done> answer() {
      return Done.class;
    }
  }

  /** CPU time that a host has spent on messages, in nanoseconds. */
  record CpuUsed(String host) implements Order<Amount> {
    @Override
    public Amount perform(ShardGroup group) {
      HostRuntime found = group.host(host);
      return new Amount(found == null ? 0 : found.cpu().usedNanos());
    }

    @Override
    public Class<Amount> answer() {
      return Amount.class;
    }
  }

  // ---- deeds

  /** Cuts a host's power. */
  record CrashHost(String host) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onHost(host, (shard, found) -> shard.machines().crash(found));
    }
  }

  /** Boots a host that is powered off. */
  record BootHost(String host) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(
          host,
          (shard, found) -> {
            if (!found.isUp()) {
              shard.machines().reboot(found);
            }
          });
    }
  }

  /** Shuts a host down cleanly. */
  record ShutDownHost(String host) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onHost(host, (shard, found) -> shard.machines().shutDown(found));
    }
  }

  /** Hosts of an entry, or all if none is named, boot with another release from now on. */
  record Release(String entry, List<String> hosts, String release) implements Deed {
    @Override
    public Done perform(ShardGroup group) {
      return group.everyShard(shard -> shard.machines().templates().release(entry, hosts, release));
    }
  }

  /** Kills a process; its kernel resets the accepted connections. */
  record CrashProcess(Address process) implements OnHost {
    @Override
    public String host() {
      return process.host();
    }

    @Override
    public Done perform(ShardGroup group) {
      return group.onHost(host(), (shard, host) -> host.kill(process.process()));
    }
  }

  /** Starts a stopped process as defined by its host's boot. */
  record StartProcess(Address process) implements OnHost {
    @Override
    public String host() {
      return process.host();
    }

    @Override
    public Done perform(ShardGroup group) {
      boolean[] found = {false};
      group.onHost(
          host(), (shard, host) -> found[0] |= shard.machines().restart(host, process.process()));
      return group.done(found[0]);
    }
  }

  /** Pauses or resumes all processes of a host. */
  record PauseHost(String host, boolean pause) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onHost(host, (shard, found) -> found.pause(pause));
    }
  }

  /** Pauses or resumes a process and its children, like SIGSTOP and SIGCONT. */
  record PauseProcess(Address process, boolean pause) implements OnHost {
    @Override
    public String host() {
      return process.host();
    }

    @Override
    public Done perform(ShardGroup group) {
      return group.onHost(
          host(),
          (shard, host) ->
              host.pause(
                  process.process(),
                  pause || shard.processFaults().freezes(host, process.process())));
    }
  }

  /** Sets the number of cores stolen from a host; persists across reboots. */
  record StealCores(String host, double cores) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(host, (shard, found) -> found.cpu().steal(cores));
    }
  }

  /** Sets a host's background CPU demand, in cores; persists across reboots. */
  record StandingDemand(String host, double cores) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(host, (shard, found) -> found.cpu().standingDemand(cores));
    }
  }

  /**
   * Sets the send rate of a host's network interface, also for queued messages; persists across
   * reboots.
   */
  record Bandwidth(String host, double bytesPerSecond) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(host, (shard, found) -> found.bandwidth(bytesPerSecond));
    }
  }

  /** Sets how far a host's clock is ahead of the others; persists across reboots. */
  record SkewClock(String host, Duration ahead) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(host, (shard, found) -> found.skew(ahead.toNanos()));
    }
  }

  /** Sets the extra latency of each access to a host's disk; persists across reboots. */
  record SlowDisk(String host, Duration latency) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(host, (shard, found) -> found.disk().slow(latency.toNanos()));
    }
  }

  /** Writes a file that takes space on a host's disk; persists across reboots. */
  record FillDisk(String host, String file, long bytes, double usedRatio) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(
          host, (shard, found) -> found.disk().change(space -> space.fill(file, bytes, usedRatio)));
    }
  }

  /** Enlarges a host's disk, and deletes old files; persists across reboots. */
  record MakeRoomOnDisk(String host, long addedBytes, long deletedBytes) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(
          host,
          (shard, found) -> found.disk().change(space -> space.makeRoom(addedBytes, deletedBytes)));
    }
  }

  /** Applies a link fault under a name by which it can be lifted. */
  record ApplyLinkFault(String name, LinkFault fault) implements Deed {
    @Override
    public Done perform(ShardGroup group) {
      return group.everyShard(
          shard -> {
            shard.census.linkFaultBegins(name);
            shard.transport().changeLinks(network -> network.apply(name, fault));
          });
    }
  }

  /** Lifts all link faults whose names start with the prefix. */
  record LiftLinkFaults(String prefix) implements Deed {
    @Override
    public Done perform(ShardGroup group) {
      return group.everyShard(
          shard -> shard.transport().changeLinks(network -> network.liftAll(prefix)));
    }
  }

  /** Applies a fault of processes under a name by which it can be lifted. */
  record ApplyProcessFault(String name, ProcessFault fault) implements Deed {
    @Override
    public Done perform(ShardGroup group) {
      return group.everyShard(shard -> shard.processFaults().apply(name, fault));
    }
  }

  /** Ends one effect of the faults in force for some processes. */
  record SpareProcesses(HostSet.Processes processes, ProcessFault.Effect effect) implements Deed {
    @Override
    public Done perform(ShardGroup group) {
      return group.everyShard(shard -> shard.processFaults().spare(processes, effect));
    }
  }

  /** Applies a fault of requests under a name by which it can be lifted. */
  record ApplyRequestFault(String name, RequestFault fault) implements Deed {
    @Override
    public Done perform(ShardGroup group) {
      return group.everyShard(shard -> shard.requestFaults().apply(name, fault));
    }
  }

  /** Lifts the fault of processes or of requests that has this name. */
  record LiftFault(String name) implements Deed {
    @Override
    public Done perform(ShardGroup group) {
      return group.everyShard(
          shard -> {
            shard.requestFaults().lift(name);
            shard.processFaults().lift(name);
          });
    }
  }

  /** Schedules a host's launch or termination in every shard. */
  record ChangeFleet(FleetChange change, long atNanos, long sequence) implements Deed {
    @Override
    public Done perform(ShardGroup group) {
      return group.everyShard(shard -> shard.changeFleetAt(change, atNanos, sequence));
    }
  }

  /** Hands a message to a process after a delay, over its host's loopback. */
  record Command(Address process, WireMessage message, Duration delay) implements OnHost {
    @Override
    public String host() {
      return process.host();
    }

    @Override
    public Done perform(ShardGroup group) {
      return group.onHost(
          host(), (shard, host) -> shard.transport().command(host, process, message, delay));
    }
  }

  /** Commands in their order; a JVM ignores those for the hosts of others. */
  record Commands(List<Command> commands) implements Deed {
    @Override
    public Done perform(ShardGroup group) {
      commands.forEach(command -> command.perform(group));
      return group.done(true);
    }
  }

  /** Names the step of the method that the next deeds belong to. */
  record BeginStep(String name) implements Deed {
    @Override
    public Done perform(ShardGroup group) {
      group.beginStep(name);
      return group.done(true);
    }
  }
}
