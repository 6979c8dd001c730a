package dev.cascade.linux.file;

import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Exec;
import dev.cascade.linux.ptrace.RealMemory;
import dev.cascade.linux.ptrace.Struct;

/** The arguments of mmap(2), without the descriptor. */
public record MapRequest(long at, long bytes, long protection, int flags, long offset) {
  /** The real process has a descriptor only during this call. */
  public long mapReal(Task task, String path, boolean mayWrite) {
    long descriptor = openReal(task, path, mayWrite);
    if (mayWrite) {
      RealMemory.claim(task.real, descriptor);
    }
    long result = map(task, descriptor);
    task.real.require(Call.CLOSE, descriptor);
    return result;
  }

  public long map(Task task, long descriptor) {
    return task.real.inject(Call.MMAP, at, bytes, protection, flags, descriptor, offset);
  }

  public static long openReal(Task task, String path, boolean mayWrite) {
    task.memory.put(Exec.SCRATCH, Struct.ofText(path));
    return task.real.require(Call.OPEN, Exec.SCRATCH, mayWrite ? Description.READ_WRITE : 0);
  }
}
