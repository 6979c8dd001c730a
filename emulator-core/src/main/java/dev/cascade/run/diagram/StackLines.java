package dev.cascade.run.diagram;

import dev.cascade.engine.dump.ThreadState.Frame;
import dev.cascade.engine.dump.ThreadState.Origin;
import dev.cascade.text.Wrapping;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Lists the frames of a stack. */
final class StackLines {
  /**
   * Frames at the top that are always listed; a guess at a client's streams and its protocol's
   * step.
   */
  private static final int TOP = 8;

  /** The user's own frames that are listed, the innermost first; a guess. */
  private static final int OWN_MAX = 6;

  /** Columns that remain beside the indentation. */
  private static final int COLUMNS = Wrapping.COLUMNS - 6;

  private StackLines() {}

  static List<String> whole(List<Frame> stack) {
    return stack.stream()
        .map(Frame::place)
        .map(place -> line(place.getClassName(), place))
        .toList();
  }

  /**
   * Lists the last call into the JDK, its callers, and at any depth the user's frames with their
   * callees.
   */
  static List<String> brief(List<Frame> stack) {
    int inJdk = (int) stack.stream().takeWhile(frame -> frame.origin() == Origin.JDK).count();
    int from = inJdk == stack.size() ? 0 : Math.max(0, inJdk - 1);
    BitSet listed = new BitSet();
    listed.set(from, from + TOP);
    IntStream.range(0, stack.size())
        .filter(i -> stack.get(i).origin() == Origin.OWN)
        .limit(OWN_MAX)
        .forEach(i -> listed.set(Math.max(0, i - 1), i + 1));
    listed.set(stack.size());
    List<String> lines = new ArrayList<>();
    while (from < stack.size()) {
      int count = Math.max(1, listed.nextSetBit(from) - from);
      lines.add(count == 1 ? shortLine(stack.get(from).place()) : "... " + count + " frames");
      from += count;
    }
    return lines;
  }

  /** Lists the call that waits, and the user's innermost frames; without those, its callers. */
  static List<String> own(List<Frame> stack, int most) {
    int inJdk = (int) stack.stream().takeWhile(frame -> frame.origin() == Origin.JDK).count();
    int foreign = (int) stack.stream().takeWhile(frame -> frame.origin() != Origin.OWN).count();
    boolean hasOwn = foreign < stack.size();
    int from = Math.max(0, (hasOwn ? foreign : inJdk) - 1);
    return IntStream.range(from, stack.size())
        .filter(i -> i == from || !hasOwn || stack.get(i).origin() == Origin.OWN)
        .limit(most)
        .mapToObj(i -> shortLine(stack.get(i).place()))
        .toList();
  }

  private static String shortLine(StackTraceElement place) {
    String type = withoutPackage(place.getClassName());
    String line = line(type, place);
    return line.length() <= COLUMNS
        ? line
        : "at %s.%s%s".formatted(type, place.getMethodName(), number(place));
  }

  private static String line(String type, StackTraceElement place) {
    return "at %s.%s(%s%s)"
        .formatted(type, place.getMethodName(), place.getFileName(), number(place));
  }

  private static String number(StackTraceElement place) {
    return place.getLineNumber() < 0 ? "" : ":" + place.getLineNumber();
  }

  static String withoutPackage(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
