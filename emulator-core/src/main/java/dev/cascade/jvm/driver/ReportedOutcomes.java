package dev.cascade.jvm.driver;

import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Stacks;
import dev.cascade.jvm.process.WaitTally;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The places in a program's code at which it has reported outcomes. Unlike {@link DriverCode}, they
 * do not depend on how the program wraps or passes its invocations.
 *
 * <p>Stacks come as exceptions, which are cheap until their frames are read. Call all methods
 * outside the emulation.
 */
final class ReportedOutcomes {
  /** Operations that are all read; a guess at enough for each place of a driver. */
  private static final int ALWAYS_READ = 100;

  /** One in so many later ones is read; a prime, so that a driver's cycle hides no place. */
  private static final int STRIDE = 17;

  /** Different stacks of waits that are kept; a guess. */
  private static final int WAITS_MAX = 64;

  /** The last line that has reported an outcome, by the line of its method that began it. */
  private final Map<String, Integer> lastLines = new TreeMap<>();

  /** The waits during which another thread has ended the last open operation, keyed by stack. */
  private final Map<List<StackTraceElement>, WaitTally> waits = new LinkedHashMap<>();

  private long count;

  /** One call of a method, which was in one line when an operation began and is now in another. */
  record Move(StackTraceElement from, StackTraceElement to) {
    String start() {
      return methodOf(from) + ":" + from.getLineNumber();
    }
  }

  /** Notes that the calling thread ends the operation that it has begun last. */
  void addOwn(Throwable begin) {
    if (isSampled()) {
      forwardMove(begin, framesOf(new Throwable()))
          .ifPresent(move -> lastLines.merge(move.start(), move.to.getLineNumber(), Math::max));
    }
  }

  /** Notes that a thread ends the last open operation of another, which waits. */
  void addForeign(GuestThread waiting) {
    if (isSampled()) {
      List<StackTraceElement> stack = outermostFirst(waiting.stack());
      if (waits.size() < WAITS_MAX) {
        waits.putIfAbsent(stack, new WaitTally());
      }
      WaitTally tally = waits.get(stack);
      if (tally != null) {
        waiting.operations().settleDuringWait(tally, waiting.jvm().nowNanos());
      }
    }
  }

  private boolean isSampled() {
    return ++count <= ALWAYS_READ || count % STRIDE == 0;
  }

  /** Whether earlier waits with this stack have ended as soon as their operations did. */
  boolean isWaitForOperations(List<StackTraceElement> stack) {
    WaitTally tally = waits.get(outermostFirst(stack));
    return tally != null && tally.isForOperations();
  }

  /**
   * Returns the frame that stands between the line which began an operation and a line in which
   * other operations from there have ended.
   */
  Optional<StackTraceElement> frameInside(Throwable begin, List<StackTraceElement> stack) {
    return forwardMove(begin, stack)
        .filter(move -> move.to.getLineNumber() <= lastLines.getOrDefault(move.start(), 0))
        .map(Move::to);
  }

  /** Returns the move of the outermost frame that has left its line, if to a later one. */
  static Optional<Move> forwardMove(Throwable begin, List<StackTraceElement> stack) {
    List<StackTraceElement> before = outermostFirst(framesOf(begin));
    List<StackTraceElement> after = outermostFirst(stack);
    for (int i = 0; i < Math.min(before.size(), after.size()); i++) {
      Move move = new Move(before.get(i), after.get(i));
      int lines = move.to.getLineNumber() - move.from.getLineNumber();
      boolean isSameMethod = methodOf(move.from).equals(methodOf(move.to));
      if (!isSameMethod || lines != 0) {
        return isSameMethod && lines > 0 ? Optional.of(move) : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private static List<StackTraceElement> framesOf(Throwable place) {
    return Stacks.withoutEmulation(List.of(place.getStackTrace()));
  }

  /** Leaves out the JDK, and generated classes. */
  private static List<StackTraceElement> outermostFirst(List<StackTraceElement> stack) {
    List<StackTraceElement> frames = new ArrayList<>(stack);
    frames.removeIf(frame -> frame.getModuleName() != null || frame.getFileName() == null);
    Collections.reverse(frames);
    return frames;
  }

  private static String methodOf(StackTraceElement frame) {
    return frame.getClassName() + "." + frame.getMethodName();
  }
}
