package dev.cascade.linux.ptrace;

/** The fields of Linux's user_regs_struct, in their order. */
public enum Register {
  R15,
  R14,
  R13,
  R12,
  RBP,
  RBX,
  R11,
  R10,
  R9,
  R8,
  RAX,
  RCX,
  RDX,
  RSI,
  RDI,
  /** The number of the call at which the thread has stopped; -1 skips that call. */
  CALL,
  RIP,
  CS,
  FLAGS,
  RSP,
  SS,
  FS_BASE,
  GS_BASE,
  DS,
  ES,
  FS,
  GS;

  @SuppressWarnings("EnumOrdinal") // the order is that of the structure
  final int index = ordinal();
}
