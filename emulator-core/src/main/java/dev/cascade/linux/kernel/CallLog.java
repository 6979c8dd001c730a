package dev.cascade.linux.kernel;

import dev.cascade.linux.ptrace.Call;
import dev.cascade.os.Errno;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shows the system calls that stop, as strace does. It shows paths, and no data. */
public final class CallLog {
  private static final int TEXT_BYTES_MAX = 4096;

  public boolean isOn;

  private final Machine machine;

  CallLog(Machine machine) {
    this.machine = machine;
  }

  /** Reads the arguments before the call can change them. */
  void begin(Task task) {
    if (isOn) {
      Call call = task.real.call();
      String kinds = call == null ? "" : CallTable.rowOf(call).arguments();
      task.loggedCall =
          IntStream.range(0, kinds.length())
              .mapToObj(i -> argument(task, i, kinds.charAt(i)))
              .collect(Collectors.joining(", ", (call == null ? "unknown" : call) + "(", ")"));
    }
  }

  private static String argument(Task task, int index, char kind) {
    return switch (kind) {
      case 'd' -> Integer.toString(task.intArgument(index));
      case 'l' -> Long.toString(task.argument(index));
      case 'o' -> "%#o".formatted(task.intArgument(index));
      case 's' -> text(task, index);
      default -> "%#x".formatted(task.argument(index));
    };
  }

  private static String text(Task task, int index) {
    try {
      byte[] bytes = task.memory.getText(task.argument(index), TEXT_BYTES_MAX);
      return '"' + new String(bytes, StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}", "?") + '"';
    } catch (Errno.Failure unreadable) {
      return argument(task, index, 'x');
    }
  }

  void waits(Task task) {
    print(task, " waits");
  }

  void refused(Task task) {
    print(task, " is refused");
  }

  void end(Task task, long result) {
    if (!task.loggedCall.isEmpty()) {
      print(task, " = " + textOf(result));
      task.loggedCall = "";
    }
  }

  private static String textOf(long result) {
    if (result == Wait.RESTARTS || result == Wait.NO_RESULT) {
      return "?";
    }
    return Stream.of(Errno.values())
        .filter(one -> one.number == -result)
        .map(one -> "-1 " + one.name())
        .findFirst()
        .orElseGet(() -> (result > Integer.MAX_VALUE ? "%#x" : "%s").formatted(result));
  }

  private void print(Task task, String end) {
    if (!task.loggedCall.isEmpty()) {
      machine.host.called("[%s %s] %s%s".formatted(task.id, task.name, task.loggedCall, end));
    }
  }
}
