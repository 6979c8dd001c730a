package dev.cascade.engine.host;

import dev.cascade.node.Disk;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** One process's view of a disk, which ignores writes after the process was killed. */
public final class OwnDisk implements Disk {
  private final Disk disk;
  private final BooleanSupplier alive;

  public OwnDisk(Disk disk, BooleanSupplier alive) {
    this.disk = disk;
    this.alive = alive;
  }

  @Override
  public void write(String file, Object value) {
    if (alive.getAsBoolean()) {
      disk.write(file, value);
    }
  }

  @Override
  public <T> Optional<T> read(String file, Class<T> type) {
    return disk.read(file, type);
  }

  @Override
  public void delete(String file) {
    if (alive.getAsBoolean()) {
      disk.delete(file);
    }
  }

  @Override
  public List<String> files() {
    return disk.files();
  }
}
