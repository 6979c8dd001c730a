package dev.cascade.engine;

import dev.cascade.engine.check.Cues;
import dev.cascade.engine.host.Disks;
import dev.cascade.engine.host.FileTable;
import dev.cascade.engine.host.HostFiles;
import dev.cascade.node.Address;
import dev.cascade.node.BufferedDisk;
import dev.cascade.node.Cost;
import dev.cascade.node.Disk;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One process's view of the files of a lifetime, which ignores writes after it was killed. */
abstract class ProcessDisk {
  final HostRuntime host;
  final ProcessQueue process;
  final FileTable table;
  private final Address self;
  private Supplier<String> request = () -> "";

  private ProcessDisk(HostRuntime host, ProcessQueue process, Disk.Lifetime lifetime) {
    this.host = host;
    this.process = process;
    this.table = host.disks().of(lifetime, process.top().description());
    this.self = Objects.requireNonNull(process.address(), "a process has an address");
  }

  /** Sets a file's content; null deletes the file. */
  abstract void set(String file, @Nullable Object content);

  public void write(String file, Object value) {
    change(file, () -> set(file, copy(value)));
    note(() -> "writes " + file + ": " + Tape.stableText(value));
  }

  public void delete(String file) {
    change(file, () -> set(file, null));
    note(() -> "deletes " + file);
  }

  public <T> Optional<T> read(String file, Class<T> type) {
    Object content = visible().read(file);
    note(
        () ->
            "reads " + file + ": " + (content == null ? "no such file" : Tape.stableText(content)));
    return content == null ? Optional.empty() : Optional.of(type.cast(copy(content)));
  }

  public List<String> files() {
    return visible().names();
  }

  final Object copy(Object value) {
    return host.shard().inspection().handedOver(value);
  }

  final FileTable visible() {
    return process.isHalted() ? host.disks().scratchOf(table) : table;
  }

  final boolean isAlive() {
    return !process.isDead() && !process.isHalted() && host.isUp();
  }

  /** Announces an effect, which may halt the process; false if it has ended before. */
  final boolean begins(Cues.Kind kind, String file) {
    return begins(kind, file, () -> "");
  }

  private boolean begins(Cues.Kind kind, String file, Supplier<String> bytes) {
    if (isAlive()) {
      host.shard().inspection().beforeDiskUse(host, self, kind, file, bytes, request);
    }
    return !process.isDead() && host.isUp();
  }

  final void change(String file, Runnable change) {
    change(file, () -> "", change);
  }

  private void change(String file, Supplier<String> bytes, Runnable change) {
    if (!begins(Cues.Kind.WRITE, file, bytes)) {
      return;
    }
    Inspection inspection = host.shard().inspection();
    Object before = inspection.mayVoidStates() ? table.summary(file) : null;
    change.run();
    if (inspection.mayVoidStates() && isAlive()) {
      inspection.voidStates().wrote(host.nowNanos(), self, file, before, table.summary(file));
    } else if (inspection.mayVoidStates()) {
      inspection.voidStates().skipped(host.nowNanos(), self, file);
    }
    if (isAlive()) {
      host.acts();
      inspection.patterns().changed(host.nowNanos(), host.name(), file, () -> table.read(file));
      cue(Cues.Kind.WRITE, file);
    }
  }

  final void note(Supplier<String> use) {
    if (isAlive()) {
      host.shard().noted(process, Tape.Kind.DISK, use);
    }
  }

  final void cue(Cues.Kind kind, String file) {
    host.shard().inspection().cue(kind, file, self, null);
  }

  /** The process keeps the content, and the engine only orders the effects. */
  static final class Raw implements LowLevel.Storage {
    private final ProcessDisk disk;

    /** The container whose files these are; null for those of the machine. */
    private final @Nullable String container;

    Raw(HostRuntime host, ProcessQueue process) {
      disk = new Durable(host, process, Disk.Lifetime.MACHINE);
      container = host.podOf(process) == null ? null : process.top().description();
    }

    @Override
    public String account() {
      return Disks.accountOf(container);
    }

    @Override
    public HostFiles files(Supplier<HostFiles.Own> first) {
      HostFiles files = disk.host.disks().files(container, first);
      files.slow(disk.host.disk().latencyNanos(), disk.host.nowNanos());
      return files;
    }

    @Override
    public void nameRequestsWith(Supplier<String> request) {
      disk.request = request;
    }

    @Override
    public void erase() {
      disk.host.disks().eraseFiles(container);
    }

    @Override
    public boolean write(String file, Supplier<String> bytes, Runnable change) {
      disk.change(
          file,
          bytes,
          () -> {
            if (disk.isAlive()) {
              change.run();
            }
          });
      return disk.isAlive();
    }

    @Override
    public void sync(String file, Runnable makeSafe, Object whenSafe) {
      if (disk.begins(Cues.Kind.SYNC, file) && disk.isAlive()) {
        disk.host
            .disk()
            .sync(
                () -> {
                  makeSafe.run();
                  if (disk.isAlive()) {
                    disk.cue(Cues.Kind.SYNC, file);
                  }
                  new ProcessAlarm(disk.host, disk.process, whenSafe).ringAt(disk.host.nowNanos());
                });
      }
    }
  }

  /** Changes are safe at once. */
  static final class Durable extends ProcessDisk implements Disk {
    Durable(HostRuntime host, ProcessQueue process, Disk.Lifetime lifetime) {
      super(host, process, lifetime);
    }

    @Override
    void set(String file, @Nullable Object content) {
      visible().writeSafely(file, content);
    }
  }

  /** Changes are safe after a sync. */
  static final class Buffered<C> extends ProcessDisk implements BufferedDisk<C> {
    Buffered(HostRuntime host, ProcessQueue process, Disk.Lifetime lifetime) {
      super(host, process, lifetime);
    }

    @Override
    void set(String file, @Nullable Object content) {
      visible().write(file, content);
    }

    @Override
    public void append(String file, Object record) {
      Objects.requireNonNull(record, "A record of a log cannot be null.");
      change(file, () -> visible().append(file, copy(record)));
      note(() -> "appends to " + file + ": " + Tape.stableText(record));
    }

    @Override
    public <T> List<T> records(String file, Class<T> type) {
      List<?> records = visible().records(file);
      note(() -> "reads " + file + ", of length " + records.size());
      return records.stream().map(this::copy).map(type::cast).toList();
    }

    @Override
    public void sync(C whenSafe) {
      Objects.requireNonNull(whenSafe, "The message of a sync cannot be null.");
      host.shard().guard().checkContact(process, whenSafe);
      if (begins(Cues.Kind.SYNC, "") && isAlive()) {
        note(() -> "begins a sync");
        long lastChange = table.changes();
        host.disk()
            .sync(
                () -> {
                  makeSafe(lastChange); // the kernel goes on if the process has ended
                  new ProcessAlarm(host, process, whenSafe).ringAt(host.nowNanos());
                });
      }
    }

    @Override
    public void sync() {
      Cost wait = new Cost(0, HostDisk.SYNC_NANOS, host.diskLatencyNanos());
      host.shard().guard().checkContact(process, wait);
      if (begins(Cues.Kind.SYNC, "") && isAlive()) {
        note(() -> "calls sync");
        host.beginInlineSync(table);
        cue(Cues.Kind.SYNC, "");
        process.spend(wait);
      }
    }

    private void makeSafe(long lastChange) {
      List<String> synced = table.sync(lastChange);
      if (isAlive()) {
        note(() -> "has synced");
        synced.forEach(file -> cue(Cues.Kind.SYNC, file));
      }
    }
  }
}
