package dev.cascade.linux.kernel;

/** Ends the run without a verdict, as the real result of a call is not known. */
public final class UnsupportedCall extends RuntimeException {
  /** Takes an object for the sentence "It uses …". */
  public UnsupportedCall(String what) {
    super(what, null, false, false);
  }

  public static void refuseIf(boolean applies, String what) {
    if (applies) {
      throw new UnsupportedCall(what);
    }
  }

  /** Refuses all flags but the known ones. */
  public static void requireFlags(long flags, long known) {
    if ((flags & ~known) != 0) {
      throw new UnsupportedCall("the flags 0x%x".formatted(flags & ~known));
    }
  }
}
