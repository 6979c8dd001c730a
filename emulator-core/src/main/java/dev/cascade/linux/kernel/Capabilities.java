package dev.cascade.linux.kernel;

/** The sets of capabilities(7) of a thread, each with a bit for each capability. */
public record Capabilities(
    long effective, long permitted, long inheritable, long bounding, long ambient) {
  public static final int CAP_CHOWN = 0;
  static final int CAP_DAC_OVERRIDE = 1;
  static final int CAP_FOWNER = 3;
  public static final int CAP_FSETID = 4;
  static final int CAP_KILL = 5;
  static final int CAP_SETGID = 6;
  static final int CAP_SETUID = 7;
  static final int CAP_SETPCAP = 8;
  public static final int CAP_SYS_CHROOT = 18;
  public static final int CAP_MKNOD = 27;

  /** That of Linux 4.4. */
  public static final int CAP_LAST_CAP = 37;

  static final Capabilities NONE = new Capabilities(0, 0, 0, 0, 0);

  /** Docker's default bounds (moby, oci/caps/defaults.go). Root gets them at its first exec. */
  static final Capabilities OF_CONTAINER = new Capabilities(0, 0, 0, 0xa80425fbL, 0);

  /** CAP_FS_MASK: those that follow the user for files. */
  static final long FOR_FILES = 0x10800021fL;

  static boolean has(long set, long capability) {
    return (set >> capability & 1) != 0;
  }

  Capabilities withEffective(long set) {
    return new Capabilities(set, permitted, inheritable, bounding, ambient);
  }

  Capabilities withBounding(long set) {
    return new Capabilities(effective, permitted, inheritable, set, ambient);
  }

  Capabilities withAmbient(long set) {
    return new Capabilities(effective, permitted, inheritable, bounding, set);
  }

  Capabilities with(long newEffective, long newPermitted, long newInheritable) {
    return new Capabilities(
        newEffective,
        newPermitted,
        newInheritable,
        bounding,
        ambient & newPermitted & newInheritable);
  }
}
