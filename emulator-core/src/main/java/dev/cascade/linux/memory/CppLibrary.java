package dev.cascade.linux.memory;

import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.ptrace.Struct;
import java.nio.ByteBuffer;

/**
 * Hides RDRAND and RDSEED from the shared libstdc++, whose std::random_device then asks the kernel.
 * It uses them only if the CPU's vendor is Intel or AMD (src/c++11/random.cc), so the process's
 * copy of its code gets other names to compare with.
 */
final class CppLibrary {
  /** "Genu" and "Auth", as cpuid gives them. */
  private static final int INTEL = 0x756e6547;

  private static final int AMD = 0x68747541;

  /** The instruction cmp with a constant, apart from the three bits of its register. */
  private static final int COMPARE = 0xf881;

  private CppLibrary() {}

  static boolean isAt(String path) {
    return path.startsWith("/libstdc++.so", path.lastIndexOf('/'));
  }

  /** Takes a private mapping of its code. */
  static void hideVendors(Task task, long at, int bytes) {
    ByteBuffer code = Struct.of(task.memory.get(at, bytes));
    for (int i = 2; i + Long.BYTES <= bytes; i++) {
      int name = code.getInt(i);
      if ((name == INTEL || name == AMD) && (code.getShort(i - 2) & 0xf8ff) == COMPARE) {
        task.real.patch(at + i, code.putInt(i, -1).getLong(i));
      }
    }
  }
}
