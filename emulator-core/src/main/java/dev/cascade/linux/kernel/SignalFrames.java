package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.ENOMEM;
import static dev.cascade.os.Errno.EPERM;

import dev.cascade.linux.ptrace.Register;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.linux.ptrace.Tracee;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The frames of signal handlers, as in Linux's arch/x86/kernel/signal_64.c. */
final class SignalFrames {
  /** The registers of a sigcontext, in their order. */
  private static final List<Register> SAVED =
      List.of(
          Register.R8,
          Register.R9,
          Register.R10,
          Register.R11,
          Register.R12,
          Register.R13,
          Register.R14,
          Register.R15,
          Register.RDI,
          Register.RSI,
          Register.RBP,
          Register.RBX,
          Register.RDX,
          Register.RAX,
          Register.RCX,
          Register.RSP,
          Register.RIP,
          Register.FLAGS);

  // Offsets in a ucontext
  private static final int STACK = 16;
  private static final int REGISTERS = 40;
  private static final int VECTOR_POINTER = 224;
  private static final int MASK = 296;
  private static final int CONTEXT_BYTES = 304;

  /** The state of XSAVE up to AVX-512 and PKRU. No program gets leave to use AMX, which follows. */
  private static final int VECTOR_BYTES_MAX = 2696;

  /**
   * The state of XSAVE with which a handler begins: the default x87 and SSE controls, and zeros.
   */
  private static final byte[] CLEAN_VECTORS =
      Struct.ofSize(520).putShort(0, (short) 0x37f).putInt(24, 0x1f80).putLong(512, 3).array();

  private static final int RED_ZONE_BYTES = 128;
  private static final long DIRECTION_FLAG = 0x400;
  private static final int SS_ONSTACK = 1;
  private static final int SS_DISABLE = 2;
  private static final int MINSIGSTKSZ = 2048;

  private SignalFrames() {}

  static void push(Task task, Signals.Action action, byte[] info) {
    Tracee real = task.real;
    boolean switches = action.has(Signals.Action.ON_STACK) && stackFlags(task) == 0;
    long top =
        switches
            ? task.signalStack + task.signalStackBytes
            : real.get(Register.RSP) - RED_ZONE_BYTES;
    long vectorAt = (top - VECTOR_BYTES_MAX) & -64;
    ByteBuffer context = Struct.ofSize(CONTEXT_BYTES).put(STACK, stackOf(task)).position(REGISTERS);
    SAVED.forEach(register -> context.putLong(real.get(register)));
    context.putLong(VECTOR_POINTER, vectorAt);
    context.putLong(MASK, Objects.requireNonNullElse(task.ownMask, task.mask));
    long contextAt = (vectorAt - info.length - CONTEXT_BYTES) & -16;
    long frameAt = contextAt - Long.BYTES;
    ByteBuffer frame = Struct.ofSize((int) (vectorAt - frameAt) + VECTOR_BYTES_MAX);
    frame.putLong(action.restorer()).put(Struct.bytesOf(context)).put(info);
    frame.put((int) (vectorAt - frameAt), Arrays.copyOf(real.vectorState(), VECTOR_BYTES_MAX));
    task.memory.put(frameAt, Struct.bytesOf(frame));
    real.setVectorState(CLEAN_VECTORS);

    real.set(Register.RSP, frameAt);
    real.set(Register.RIP, action.handler());
    real.set(Register.RDI, info[0]);
    real.set(Register.RSI, contextAt + CONTEXT_BYTES);
    real.set(Register.RDX, contextAt);
    real.set(Register.RAX, 0);
    real.set(Register.FLAGS, real.get(Register.FLAGS) & ~DIRECTION_FLAG);
  }

  /** Ends a handler, which may have changed the saved registers. */
  static long pop(Task task) {
    ByteBuffer context = task.memory.getStruct(task.real.get(Register.RSP), CONTEXT_BYTES);
    context.position(REGISTERS);
    SAVED.forEach(register -> task.real.set(register, context.getLong()));
    task.mask = context.getLong(MASK) & Signals.BLOCKABLE;
    task.real.setVectorState(task.memory.get(context.getLong(VECTOR_POINTER), VECTOR_BYTES_MAX));
    return Wait.NO_RESULT;
  }

  static void swapStack(Task task) {
    byte[] old = stackOf(task);
    if (task.argument(0) != 0) {
      ByteBuffer given = task.memory.getStruct(task.argument(0), old.length);
      UnsupportedCall.requireFlags(given.getInt(8), SS_DISABLE);
      boolean disables = given.getInt(8) == SS_DISABLE;
      EPERM.failIf(stackFlags(task) == SS_ONSTACK);
      ENOMEM.failIf(!disables && given.getLong(16) < MINSIGSTKSZ);
      task.signalStack = disables ? 0 : given.getLong(0);
      task.signalStackBytes = disables ? 0 : given.getLong(16);
    }
    task.memory.putIfWanted(task.argument(1), old);
  }

  private static byte[] stackOf(Task task) {
    return Struct.ofLongs(task.signalStack, stackFlags(task), task.signalStackBytes);
  }

  private static int stackFlags(Task task) {
    long depth = task.real.get(Register.RSP) - task.signalStack;
    if (task.signalStackBytes == 0) {
      return SS_DISABLE;
    }
    return depth > 0 && depth <= task.signalStackBytes ? SS_ONSTACK : 0;
  }
}
