package dev.cascade.linux.kernel;

import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.Volume;

/** The struct stat of x86-64. */
public final class Status {
  private static final int BYTES = 144;
  private static final int SECTOR_BYTES = 512;

  private Status() {}

  public static byte[] of(Inode node) {
    Inode.Attributes attributes = node.attributes();

    return Struct.ofSize(BYTES)
        .putLong(node.isMounted() ? 2 : node.isInMemory() ? 4 : 1)
        .putLong(numberOf(node))
        .putLong(node.linkCount())
        .putInt(node.kind.bits | attributes.mode())
        .putInt(attributes.user())
        .putInt(attributes.group())
        .position(40)
        .putLong(node.deviceNumber())
        .putLong(node.size())
        .putLong(Volume.BLOCK_BYTES)
        .putLong(node.usedBytes() / SECTOR_BYTES)
        .put(Clocks.bytesOf(attributes.accessedNanos(), Clocks.NANOS))
        .put(Clocks.bytesOf(attributes.modifiedNanos(), Clocks.NANOS))
        .put(Clocks.bytesOf(node.changedNanos(), Clocks.NANOS))
        .array();
  }

  /** Listings leave out an entry with the number 0. */
  public static long numberOf(Inode node) {
    return node.serial() + 1;
  }

  /** Takes the bits of its kind. */
  public static byte[] ofNameless(int kind, Description open) {
    return Struct.ofSize(BYTES)
        .putLong(3)
        .putLong(open.number)
        .putLong(1)
        .putInt(kind | open.attributes.mode())
        .putInt(open.attributes.user())
        .putInt(open.attributes.group())
        .putLong(56, Volume.BLOCK_BYTES)
        .array();
  }
}
