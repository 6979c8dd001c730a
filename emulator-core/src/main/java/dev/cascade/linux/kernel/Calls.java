package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.ENOSYS;
import static dev.cascade.os.Errno.EPERM;

import dev.cascade.linux.ptrace.Call;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The handlers of the calls that the {@link CallTable} marks as emulated. */
public final class Calls {
  /** Returns a result, a negative errno, or what {@link Machine#await} returns. */
  public interface Handler {
    long handle(Task caller);
  }

  private final Map<Call, Handler> handlers = new EnumMap<>(Call.class);

  public void on(Call call, Handler handler) {
    handlers.put(call, handler);
  }

  public void on(Handler handler, Call... calls) {
    Stream.of(calls).forEach(call -> on(call, handler));
  }

  /** Adds a call whose result is 0, unless it fails. */
  public void onDone(Call call, Consumer<Task> action) {
    on(
        call,
        caller -> {
          action.accept(caller);
          return 0;
        });
  }

  long handle(Task caller) {
    Call call = caller.real.call();
    if (call == null) {
      return -ENOSYS.number;
    }
    return switch (CallTable.rowOf(call).answer()) {
      case EMULATED -> Objects.requireNonNull(handlers.get(call)).handle(caller);
      case IGNORED -> 0;
      case MISSING -> -ENOSYS.number;
      case DENIED -> -EPERM.number;
      case REFUSED -> throw new UnsupportedCall("a system call");
    };
  }

  /** Fails unless the handlers are those that the table asks for. */
  public void requireComplete() {
    for (Call call : Call.values()) {
      boolean needsHandler =
          CallTable.rowOf(call).answer() == CallTable.Answer.EMULATED
              && call != Call.MUNMAP; // which never stops
      if (needsHandler != handlers.containsKey(call)) {
        throw new IllegalStateException(
            "The handlers and calls.txt disagree on %s.".formatted(call));
      }
    }
  }
}
