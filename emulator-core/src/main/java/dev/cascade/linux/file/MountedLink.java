package dev.cascade.linux.file;

import dev.cascade.os.fs.HostDisk;
import dev.cascade.os.fs.Inode;
import dev.cascade.random.Hash64;
import java.nio.charset.StandardCharsets;

/** A symbolic link outside a host's disk. */
final class MountedLink extends Inode {
  private final String target;

  MountedLink(String path, String target) {
    super(Kind.LINK, path, Hash64.of(path) >>> 2, 0777, HostDisk.START_NANOS);
    this.target = target;
  }

  @Override
  public String target() {
    return target;
  }

  @Override
  public long size() {
    return target.getBytes(StandardCharsets.UTF_8).length;
  }
}
