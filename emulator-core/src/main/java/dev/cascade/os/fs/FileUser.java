package dev.cascade.os.fs;

import java.util.List;

/**
 * The one who makes a call on files.
 *
 * @param groups the further ones
 * @param overrides whether no mode binds it (CAP_DAC_OVERRIDE)
 * @param ownsAll whether it may act as the owner of any file (CAP_FOWNER)
 * @param isOnlyUser whether it stands for the users of all containers that share its volumes
 */
public record FileUser(
    int id,
    int group,
    List<Integer> groups,
    boolean overrides,
    boolean ownsAll,
    boolean isOnlyUser) {
  /** Returns the only user of a program without an image. Its group has the same number. */
  public static FileUser of(int id) {
    return new FileUser(id, id, List.of(), id == 0, id == 0, true);
  }

  public boolean isIn(int other) {
    return group == other || groups.contains(other);
  }

  public boolean owns(Inode node) {
    return ownsAll || node.attributes.user() == id;
  }
}
