package dev.cascade.models.files;

import dev.cascade.node.Address;
import dev.cascade.node.Cost;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.util.List;
import java.util.SortedMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** A host's file system and its single disk; handles one system call at a time. */
public final class FileSystem extends AbstractBehavior<WireMessage> {
  /** Process name of the file system on each host that has one. */
  public static final String PROCESS = "fs";

  /** The event that a model with a file system declares. */
  public static final EventInfo OVERLAP =
      new EventInfo(
          "read-overlapped-write",
          List.of("bytes"),
          "After this number of bytes, a reader reached the end of a file that another process was still writing.");

  /** Maximum calls waiting for the disk. Each process of the host has at most one. */
  private static final int CAPACITY = 1024;

  private final Env<WireMessage> env;
  private final DiskConfig config;
  private final RandomStream reads;
  private final RandomStream writes;

  private final Inodes inodes;
  private final FileLocks locks = new FileLocks();

  private FileSystem(Env<WireMessage> env, DiskConfig config, SortedMap<String, String> installed) {
    super(env.context());
    this.env = env;
    this.config = config;
    this.reads = env.random("read");
    this.writes = env.random("write");
    Disk disk = env.disk(Disk.Lifetime.MACHINE);
    if (disk.files().isEmpty()) {
      installed.forEach(disk::write);
    }
    this.inodes = new Inodes(disk);
    env.costs(this::cost);
  }

  /**
   * The file system of a host.
   *
   * @param installed initial file contents by path, written to an empty disk
   */
  public static ProcessSpec<WireMessage> spec(
      DiskConfig config, SortedMap<String, String> installed) {
    return ProcessSpec.<WireMessage>of(env -> new FileSystem(env, config, installed))
        .mailbox(CAPACITY, Overflow.REFUSE);
  }

  /**
   * Lookups and locks cost only CPU; reads, writes, truncates and renames also wait for the disk.
   */
  private Cost cost(WireMessage call) {
    long cpuNanos = config.call().toNanos();
    long slowNanos = env.diskLatency().toNanos();
    if (call instanceof FileCall.Read) {
      return new Cost(cpuNanos, config.read().sampleNanos(reads), slowNanos);
    }
    boolean changes =
        call instanceof FileCall.Write
            || call instanceof FileCall.Truncate
            || call instanceof FileCall.Rename;
    return changes
        ? new Cost(cpuNanos, config.write().sampleNanos(writes), slowNanos)
        : new Cost(cpuNanos, 0);
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(FileCall.Open.class, this::onOpen)
        .onMessage(FileCall.Close.class, this::onClose)
        .onMessage(FileCall.Read.class, this::onRead)
        .onMessage(FileCall.Write.class, this::onWrite)
        .onMessage(FileCall.Truncate.class, this::onTruncate)
        .onMessage(FileCall.Rename.class, this::onRename)
        .onMessage(FileCall.Lock.class, this::onLock)
        .onMessage(FileCall.Unlock.class, this::onUnlock)
        .onMessage(ProcessGone.class, this::onProcessGone)
        .build();
  }

  private Behavior<WireMessage> onOpen(FileCall.Open open) {
    long file = inodes.open(open.path(), open.create(), open.replyTo().client());
    return reply(open, file < 0 ? new FileReply.NoSuchFile() : new FileReply.Opened(file));
  }

  private Behavior<WireMessage> onClose(FileCall.Close close) {
    inodes.close(close.file(), close.replyTo().client());
    return reply(close, new FileReply.Done());
  }

  private Behavior<WireMessage> onRead(FileCall.Read read) {
    Address reader = read.replyTo().client();
    if (!inodes.isOpen(read.file(), reader)) {
      return reply(read, new FileReply.NoSuchFile());
    }
    String bytes = inodes.read(read.file(), read.offset(), read.length());
    if (bytes.length() < read.length() && inodes.isWrittenByOther(read.file(), reader)) {
      env.resume(inodes.whyWritten(read.file()));
      env.event(OVERLAP.name(), "bytes", Integer.toString(read.offset() + bytes.length()));
    }
    return reply(read, new FileReply.Bytes(bytes));
  }

  private Behavior<WireMessage> onWrite(FileCall.Write write) {
    boolean open = inodes.isOpen(write.file(), write.replyTo().client());
    if (open) {
      inodes.writtenBy(write.file(), write.replyTo().client(), env.cause());
      inodes.write(write.file(), write.offset(), write.bytes());
    }
    return reply(write, done(open));
  }

  private Behavior<WireMessage> onTruncate(FileCall.Truncate truncate) {
    boolean open = inodes.isOpen(truncate.file(), truncate.replyTo().client());
    if (open) {
      inodes.writtenBy(truncate.file(), truncate.replyTo().client(), env.cause());
      inodes.truncate(truncate.file());
    }
    return reply(truncate, done(open));
  }

  private Behavior<WireMessage> onRename(FileCall.Rename rename) {
    return reply(rename, done(inodes.rename(rename.from(), rename.to())));
  }

  private static FileReply done(boolean found) {
    return found ? new FileReply.Done() : new FileReply.NoSuchFile();
  }

  private Behavior<WireMessage> reply(FileCall call, FileReply reply) {
    env.reply(call.replyTo(), reply);
    return this;
  }

  // ---- locks

  private Behavior<WireMessage> onLock(FileCall.Lock lock) {
    if (locks.admits(lock)) {
      grant(locks.lock(lock));
    } else {
      env.refuse(lock, "too-many-wait");
    }
    return this;
  }

  private Behavior<WireMessage> onUnlock(FileCall.Unlock unlock) {
    Address owner = unlock.replyTo().client();
    grant(locks.unlock(unlock.path(), owner));
    return reply(unlock, new FileReply.Done());
  }

  private Behavior<WireMessage> onProcessGone(ProcessGone process) {
    inodes.closeAll(process::owned);
    grant(locks.release(process::owned));
    return this;
  }

  private void grant(List<FileCall.Lock> granted) {
    for (FileCall.Lock lock : granted) {
      env.reply(lock.replyTo(), new FileReply.Done());
    }
  }
}
