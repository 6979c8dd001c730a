package dev.cascade.linux;

import dev.cascade.linux.file.Disk;
import dev.cascade.linux.file.FileCalls;
import dev.cascade.linux.file.Inotify;
import dev.cascade.linux.file.PathCalls;
import dev.cascade.linux.io.DescriptorCalls;
import dev.cascade.linux.io.Polls;
import dev.cascade.linux.io.SocketCalls;
import dev.cascade.linux.io.Transfers;
import dev.cascade.linux.kernel.Calls;
import dev.cascade.linux.kernel.Command;
import dev.cascade.linux.kernel.Host;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.memory.Binaries;
import dev.cascade.linux.memory.MemoryCalls;
import dev.cascade.linux.ptrace.Tracer;
import dev.cascade.random.RandomStream;

/** The emulated kernel for one start of a program. Call all methods on the tracer's thread. */
final class Linux {
  final Machine machine;
  final Disk disk;
  final Launcher launcher;

  Linux(Host host, Tracer tracer, Command command, RandomStream seed) {
    machine = new Machine(host, tracer, command, seed);
    disk = new Disk(machine);
    Binaries binaries = new Binaries(disk);
    launcher = new Launcher(machine, disk, binaries);
    Transfers transfers = new Transfers(machine);
    Calls calls = machine.calls;
    binaries.register(calls);
    transfers.register(calls);
    disk.sharedFiles.register(calls);
    new MemoryCalls(disk).register(calls);
    new DescriptorCalls(disk).register(calls);
    new PathCalls(disk).register(calls);
    new FileCalls(disk).register(calls);
    new Polls(machine).register(calls);
    new SocketCalls(disk, transfers).register(calls);
    Inotify.register(calls, disk);
    calls.requireComplete();
  }

  /** See {@link Machine#turn}. */
  long turn() {
    return Math.min(machine.turn(disk::beginTurn), disk.nextTurnNanos());
  }

  void killAll() {
    machine.processes.killAll();
    disk.close();
  }
}
