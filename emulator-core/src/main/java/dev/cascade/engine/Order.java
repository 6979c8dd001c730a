package dev.cascade.engine;

import dev.cascade.network.LinkFault;
import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the coordinator of a run asks of a JVM's shards while they rest. Orders are values: the same
 * one is performed here or in another JVM, and performed again if a JVM was lost.
 *
 * @param <A> what comes back
 */
sealed interface Order<A extends Record> {
  /** Does it. */
  A perform(ShardGroup group);

  /** The answer's class, for reading it. */
  Class<A> answer();

  /** Something is done to the emulated world, which a repeated run must do again. */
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
   * A deed was done.
   *
   * @param failed the first failure of the JVM's shards
   * @param found whether there was what the deed was for
   */
  record Done(@Nullable OrderedFailure failed, boolean found) {}

  /**
   * The shards rest.
   *
   * @param failed the first failure of the JVM's shards
   * @param events taken since the start
   * @param gathered what was measured and recorded meanwhile, for another JVM
   */
  record Rest(@Nullable OrderedFailure failed, long events, @Nullable Gathered gathered) {}

  /** Hosts by name. */
  record Names(List<String> hosts) {}

  /** A number. */
  record Amount(double value) {}

  // ---- time

  /**
   * Runs until nothing is left before a time, or a shard of any JVM has failed.
   *
   * @param requestsKept so many requests are written down, and the others counted
   * @param gathers whether the answer has what was measured and recorded
   */
  record Run(long untilNanos, int requestsKept, boolean gathers) implements Order<Rest> {
    @Override
    public Rest perform(ShardGroup group) {
      group.keepRequests(requestsKept);
      group.run(untilNanos);
      return new Rest(group.failed(), group.eventCount(), gathers ? group.gather() : null);
    }

    @Override
    public Class<Rest> answer() {
      return Rest.class;
    }
  }

  /** All shards rest at a time: that of a failure, which another JVM may have seen. */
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

  /** Hands over what was measured and recorded since the last time. */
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

  /** Turns that hosts have had since the start, by shard of the JVM and name. */
  record Work(List<Map<String, Long>> turns) {}

  /** Asks what each host has to do. */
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

  /** Tells what a JVM did, and how long it waited for the others. */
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

  /** Of these hosts, those that have power and, if a process is named, run it. */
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

  /** CPU time that a host has given to messages, in nanoseconds. */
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

  /** A host loses power. */
  record CrashHost(String host) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onHost(host, (shard, found) -> shard.machines().crash(found));
    }
  }

  /** A host that lost power boots. */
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

  /** A host ends in good order. */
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

  /** A process is killed; its kernel resets the connections that it had taken. */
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

  /** A process that does not run is started as its host's boot started it. */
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

  /** All processes of a host stop taking messages, or go on. */
  record PauseHost(String host, boolean pause) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onHost(host, (shard, found) -> found.pause(pause));
    }
  }

  /** A process and its children stop taking messages, or go on, as with SIGSTOP and SIGCONT. */
  record PauseProcess(Address process, boolean pause) implements OnHost {
    @Override
    public String host() {
      return process.host();
    }

    @Override
    public Done perform(ShardGroup group) {
      return group.onHost(host(), (shard, host) -> host.pause(process.process(), pause));
    }
  }

  /** Somebody else takes cores of a host; a reboot does not give them back. */
  record StealCores(String host, double cores) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(host, (shard, found) -> found.cpu().steal(cores));
    }
  }

  /** Programs without messages want so many cores of a host, after a reboot too. */
  record StandingDemand(String host, double cores) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(host, (shard, found) -> found.cpu().standingDemand(cores));
    }
  }

  /** A host's network interface sends so many bytes a second; a reboot does not widen it. */
  record Bandwidth(String host, double bytesPerSecond) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(host, (shard, found) -> found.bandwidth(bytesPerSecond));
    }
  }

  /** A host's clock is ahead of the others by so much; a reboot does not set it right. */
  record SkewClock(String host, Duration ahead) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(host, (shard, found) -> found.skew(ahead.toNanos()));
    }
  }

  /** Each access to a host's disk takes so much longer; a reboot does not mend it. */
  record SlowDisk(String host, Duration latency) implements OnHost {
    @Override
    public Done perform(ShardGroup group) {
      return group.onMachine(host, (shard, found) -> found.slowDisk(latency.toNanos()));
    }
  }

  /** Links are impaired from now on, under a name by which the fault can be lifted. */
  record ApplyLinkFault(String name, LinkFault fault) implements Deed {
    @Override
    public Done perform(ShardGroup group) {
      return group.everyShard(
          shard -> shard.transport().changeLinks(network -> network.apply(name, fault)));
    }
  }

  /** Lifts the faults of links whose names begin so. */
  record LiftLinkFaults(String prefix) implements Deed {
    @Override
    public Done perform(ShardGroup group) {
      return group.everyShard(
          shard -> shard.transport().changeLinks(network -> network.liftAll(prefix)));
    }
  }

  /** A host comes or goes at a time; every shard is told. */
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
}
