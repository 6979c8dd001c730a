package dev.cascade.jvm.driver;

import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the frames that say where a thread is: in the user's code, and in a library. */
final class CodePlace {
  /** Frames of an abridged stack: from its top, and of the user's code below those. */
  private static final int TOP_FRAMES = 14;

  private static final int OWN_FRAMES = 8;

  /** Parts of a package's name that a user's classes share, and those of one library; guesses. */
  private static final int OWN_PARTS = 2;

  private static final int LIBRARY_PARTS = 3;

  private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+)\\$\\d+");

  private final List<StackTraceElement> stack;
  private final IntPredicate isOwn;

  /** The innermost frame outside the JDK, and the innermost of the user; -1 if there is none. */
  private final int inner;

  private final int own;

  /** Takes a test for the names of the classes in a folder, or in the jar of the main class. */
  CodePlace(List<StackTraceElement> stack, String mainClass, Predicate<String> isNearMain) {
    this.stack = stack;
    this.inner = first(0, this::isOfProgram);
    IntPredicate isBesideMain = i -> isOfProgram(i) && isNearMain.test(typeOf(stack.get(i)));
    // A shaded jar has its libraries beside the main class, but in other packages.
    String home = packageOf(mainClass, OWN_PARTS);
    IntPredicate isAtHome =
        i -> isBesideMain.test(i) && packageOf(typeOf(stack.get(i)), OWN_PARTS).equals(home);
    this.isOwn = first(0, isAtHome) >= 0 ? isAtHome : isBesideMain;
    this.own = first(0, isOwn);
  }

  static CodePlace of(GuestThread thread) {
    return of(thread.jvm(), thread.stack());
  }

  static CodePlace of(GuestJvm jvm, List<StackTraceElement> stack) {
    ClassPath path = jvm.part(Loaders.class).path();
    String main = jvm.launch().mainClass();
    return new CodePlace(stack, main, type -> path.isOwn(type, main));
  }

  private int first(int from, IntPredicate test) {
    return IntStream.range(from, stack.size()).filter(test).findFirst().orElse(-1);
  }

  private boolean isOfProgram(int frame) {
    return stack.get(frame).getModuleName() == null;
  }

  boolean isInOwnCode() {
    return own >= 0;
  }

  /** Whether a library has called the user's code, as a server calls a handler. */
  boolean isInCallback() {
    return own >= 0 && first(own, i -> isOfProgram(i) && !isOwn.test(i)) >= 0;
  }

  /** The user's innermost method; without one, the innermost outside the JDK. */
  String method() {
    return stack.isEmpty() ? "Thread.run" : nameOf(stack.get(own >= 0 ? own : Math.max(0, inner)));
  }

  /** The user's innermost frame, as {@code Shop.sell:42}; empty if there is none. */
  String ownLine() {
    if (own < 0) {
      return "";
    }
    int line = stack.get(own).getLineNumber();
    return method() + (line > 0 ? ":" + line : "");
  }

  /** The method by which the thread has entered the library in which it waits, if there is one. */
  String blockingMethod() {
    return own > inner ? nameOf(stack.get(libraryEntry())) : method();
  }

  private int libraryEntry() {
    String library = packageOf(stack.get(inner).getClassName(), LIBRARY_PARTS);
    int entry = inner;
    while (entry + 1 < own
        && packageOf(stack.get(entry + 1).getClassName(), LIBRARY_PARTS).equals(library)) {
      entry++;
    }
    return entry;
  }

  /** The top of the stack and the user's frames, separated by spaces; "..." stands for others. */
  String abridged() {
    List<String> kept = new ArrayList<>();
    int entry = own > inner ? libraryEntry() : -1;
    int ownLeft = OWN_FRAMES;
    boolean isInGap = false;
    for (int i = 0; i < stack.size(); i++) {
      StackTraceElement frame = stack.get(i);
      boolean isKept =
          i < TOP_FRAMES || i == entry || i == own - 1 || (isOwn.test(i) && ownLeft-- > 0);
      if (isKept) {
        kept.add(
            "%s.%s(%s%s)"
                .formatted(
                    typeOf(frame),
                    frame.getMethodName(),
                    frame.getFileName(),
                    frame.getLineNumber() > 0 ? ":" + frame.getLineNumber() : "")
                .replace(' ', '_'));
      } else if (!isInGap) {
        kept.add("...");
      }
      isInGap = !isKept;
    }
    return String.join(" ", kept);
  }

  /** A generated proxy is named after its class. */
  private static String typeOf(StackTraceElement frame) {
    int generated = frame.getClassName().indexOf("$$");
    return generated < 0 ? frame.getClassName() : frame.getClassName().substring(0, generated);
  }

  private static String nameOf(StackTraceElement frame) {
    String type = typeOf(frame);
    return type.substring(type.lastIndexOf('.') + 1)
        + "."
        + LAMBDA.matcher(frame.getMethodName()).replaceFirst("$1");
  }

  private static String packageOf(String type, int parts) {
    int end = -1;
    for (int i = 0; i < parts && type.indexOf('.', end + 1) >= 0; i++) {
      end = type.indexOf('.', end + 1);
    }
    return type.substring(0, Math.max(0, end));
  }
}
