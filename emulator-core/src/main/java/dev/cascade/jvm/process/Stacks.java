package dev.cascade.jvm.process;

import dev.cascade.jvm.hook.Bridge;
import dev.cascade.jvm.hook.StaticLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Shows the stacks of emulated threads. */
public final class Stacks {
  /** Frames of one thread, and threads, in a message. */
  private static final int FRAMES_MAX = 8;

  private static final int THREADS_MAX = 6;

  private Stacks() {}

  /** Drops the frames above the innermost hook, and those of the emulation below it. */
  static List<StackTraceElement> ofProgram(StackTraceElement[] frames) {
    List<StackTraceElement> all = List.of(frames);
    int from =
        IntStream.range(0, all.size())
            .filter(i -> all.get(i).getClassName().startsWith(Bridge.class.getName()))
            .findFirst()
            .orElseGet(() -> endOfWait(all));
    return withoutEmulation(all.subList(from, all.size())).stream()
        .filter(
            frame ->
                frame.getFileName() != null
                    && !frame.getClassName().startsWith("java.lang.invoke."))
        .toList();
  }

  /** A wait for a cost has no hook, and the carrier's frames above it differ between runs. */
  private static int endOfWait(List<StackTraceElement> frames) {
    return IntStream.range(0, frames.size())
        .filter(
            i ->
                frames.get(i).getClassName().equals(Carrier.class.getName())
                    && frames.get(i).getMethodName().equals("suspend"))
        .findFirst()
        .orElse(0);
  }

  /** The frames of reflection go too, as they change after some calls. */
  public static List<StackTraceElement> withoutEmulation(List<StackTraceElement> frames) {
    List<StackTraceElement> kept = new ArrayList<>(frames.size());
    for (StackTraceElement frame : frames) {
      String type = frame.getClassName();
      if (type.equals(GuestThread.class.getName()) && frame.getMethodName().equals("live")) {
        break;
      } else if (frame.getMethodName().equals(StaticLayout.INITIALIZER)) {
        kept.add(
            new StackTraceElement(type, "<clinit>", frame.getFileName(), frame.getLineNumber()));
      } else if (!type.startsWith("dev.cascade.jvm.")
          && !type.startsWith("jdk.internal.reflect.")) {
        kept.add(frame);
      }
    }
    return kept;
  }

  /** Describes threads, each from its last call into the JDK. */
  public static String of(List<GuestThread> threads) {
    StringBuilder text = new StringBuilder();
    for (GuestThread one : threads.subList(0, Math.min(THREADS_MAX, threads.size()))) {
      List<StackTraceElement> stack = one.stack();
      long inJdk = stack.stream().takeWhile(frame -> frame.getModuleName() != null).count();
      text.append("\n  Thread \"").append(one.thread().getName()).append("\":");
      stack.stream()
          .skip(inJdk == stack.size() ? 0 : Math.max(0, inJdk - 1))
          .dropWhile(frame -> frame.getMethodName().equals("getStackTrace"))
          .limit(FRAMES_MAX)
          .forEach(frame -> text.append(line(frame)));
    }
    return text.toString();
  }

  /** Returns a line break and a frame, without its package. */
  public static String line(StackTraceElement frame) {
    return "\n    at " + words(frame);
  }

  static String words(StackTraceElement frame) {
    String type = frame.getClassName();
    return "%s.%s(%s:%d)"
        .formatted(
            type.substring(type.lastIndexOf('.') + 1),
            frame.getMethodName(),
            frame.getFileName(),
            frame.getLineNumber());
  }
}
