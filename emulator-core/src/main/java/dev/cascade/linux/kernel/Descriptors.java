package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EBADF;
import static dev.cascade.os.Errno.EMFILE;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.cascade.os.Errno;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The descriptors of a process. The real process has none. */
public final class Descriptors {
  private final Limits limits;
  private final Map<Integer, Description> open = new TreeMap<>();
  private final BitSet used = new BitSet();
  public final BitSet closesOnExec = new BitSet();

  Descriptors(Limits limits) {
    this.limits = limits;
  }

  Descriptors copy(Limits ofChild) {
    Descriptors copy = new Descriptors(ofChild);
    open.forEach((number, one) -> copy.set(number, one, closesOnExec.get(number)));
    return copy;
  }

  public @Nullable Description find(int number) {
    return open.get(number);
  }

  /** Fails for one of O_PATH, as most calls do. */
  public Description get(int number) {
    Description found = getAny(number);
    EBADF.failIf(found.has(Description.O_PATH));
    return found;
  }

  public Description getAny(int number) {
    Description found = open.get(number);
    if (found == null) {
      throw EBADF.failure();
    }
    return found;
  }

  public <T> T get(int number, Class<T> kind, Errno ofOtherKinds) {
    Description found = get(number);
    ofOtherKinds.failIf(!kind.isInstance(found));
    return kind.cast(found);
  }

  /** Fails unless a call can add this many. */
  public void requireRoom(int count) {
    int number = -1;
    for (int i = 0; i < count; i++) {
      number = used.nextClearBit(number + 1);
    }
    EMFILE.failIf(number >= limits.descriptors());
  }

  /** Takes O_NONBLOCK and O_CLOEXEC among the flags. */
  @CanIgnoreReturnValue
  public int add(Description description, int flags) {
    description.flags |= flags & Description.NON_BLOCKING;
    return addFrom(0, description, (flags & Description.CLOSE_ON_EXEC) != 0);
  }

  public int addFrom(int least, Description description, boolean closes) {
    int number = used.nextClearBit(least);
    EMFILE.failIf(number >= limits.descriptors());
    set(number, description, closes);
    return number;
  }

  /** Takes a number that is free. */
  public void set(int number, Description description, boolean closes) {
    description.references++;
    open.put(number, description);
    used.set(number);
    closesOnExec.set(number, closes);
  }

  /** Frees a number. The caller must release its description. */
  public Description remove(int number) {
    Description closed = getAny(number);
    open.remove(number);
    used.clear(number);
    closesOnExec.clear(number);
    closed.removedFrom(this);
    return closed;
  }

  public List<Description> removeForExec() {
    return IntStream.of(closesOnExec.stream().toArray()).mapToObj(this::remove).toList();
  }

  public List<Integer> numbers() {
    return List.copyOf(open.keySet());
  }

  void closeAll() {
    numbers().forEach(number -> remove(number).release());
  }
}
