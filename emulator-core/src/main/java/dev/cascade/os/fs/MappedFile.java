package dev.cascade.os.fs;

import java.util.Optional;

/** Keeps a file and some memory equal, which processes outside this JVM map. */
public final class MappedFile {
  private final Volume volume;
  private final Mirror mirror;

  /** Fills the memory. The file must be a regular one of the volume, and not be mapped yet. */
  public MappedFile(Volume volume, Inode node, Region region) {
    RegularFile file = (RegularFile) node;
    volume.claim(file);
    this.volume = volume.of(file);
    this.mirror = new Mirror(this.volume, file, region);
    file.mirror = mirror;
    file.keepsSerial = true;
    this.volume.mapped.add(file);
    mirror.add(0, region.bytes, false);
  }

  /** Notes a mapping that can write from now on. */
  public void expectStores() {
    mirror.add(0, 0, true);
  }

  /** Whether the file still has a name or a descriptor. */
  public boolean exists() {
    return mirror.file.exists();
  }

  /** Begins an msync of a range of the file; empty outside the disk. */
  public Optional<Volume.Sync> sync(long from, long to) {
    return mirror.file.isOnDisk()
        ? Optional.of(volume.beginSync(mirror.file, from, to, false))
        : Optional.empty();
  }

  /** Follows a writeback of a range that makes nothing safe. */
  public void writtenOut(long from, long to) {
    mirror.clearTail(from, to);
  }

  /** Takes the last stores, unless the host has crashed. */
  public void close() {
    if (mirror.equals(mirror.file.mirror)) {
      volume.detachMirror(mirror.file);
    }
  }
}
