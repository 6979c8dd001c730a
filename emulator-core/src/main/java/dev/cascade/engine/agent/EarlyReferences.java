package dev.cascade.engine.agent;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Finds method references, such as {@code Instant::now}, that the rewriting comes too late for: the
 * JVM cannot change their classes, nor a method that is running. The usual clocks are redirected
 * where their interface is called; other references get a warning.
 */
final class EarlyReferences {
  private static final Pattern CLOCKS =
      Pattern.compile(
          "System::(nanoTime|currentTimeMillis)|Instant::now|(Clock|InstantSource)::(instant|millis)");

  private final Set<String> warnings = new TreeSet<>();
  private final Set<String> clockTypes = new TreeSet<>();
  private final Set<String> clockMakers = new TreeSet<>();
  private final List<Redirect> redirects = new ArrayList<>();
  private final List<String> running =
      StackWalker.getInstance()
          .walk(
              frames ->
                  frames.map(frame -> frame.getClassName() + "." + frame.getMethodName()).toList());

  List<String> warnings() {
    return List.copyOf(warnings);
  }

  List<Redirect> redirects() {
    return redirects;
  }

  /** Adds the references of a loaded class. */
  void add(Class<?> type, byte[] file) {
    if (!Origins.isUsers(type) || !CallTable.current().concerns(file)) {
      return;
    }
    ClassFiles.reader(file)
        .accept(
            new ClassVisitor(Opcodes.ASM9) {
              @Override
              public MethodVisitor visitMethod(
                  int access, String method, String descriptor, String signature, String[] thrown) {
                return new MethodVisitor(Opcodes.ASM9) {
                  @Override
                  public void visitInvokeDynamicInsn(
                      String name, String linked, Handle bootstrap, Object... arguments) {
                    Handle target = CallRewriter.referredTo(bootstrap, arguments);
                    if (target != null) {
                      note(type, method, target, Type.getReturnType(linked).getClassName(), name);
                    }
                  }
                };
              }
            },
            ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
  }

  private void note(
      Class<?> type, String method, Handle target, String function, String functionMethod) {
    String reference =
        target.getOwner().replaceAll(".*/", "") + "::" + target.getName().replace("<init>", "new");
    String place = type.getName() + "." + method;
    int rule =
        CallTable.current()
            .treatment(target.getOwner(), target.getName() + target.getDesc())
            .rule();
    if (CLOCKS.matcher(reference).matches()) {
      clockMakers.add(type.getNestHost().getName());
      if (clockTypes.add(function)) {
        redirects.add(
            Redirect.of(Pattern.quote(function), Pattern.quote(functionMethod + "("), this::read));
      }
    } else if (rule != CallTable.NONE
        // A real clock goes unnoticed otherwise, so a method that may have returned counts too.
        && (RealCall.ALL.get(rule).kind() == RealCall.Kind.CLOCK
            || method.startsWith("<")
            || running.contains(place))) {
      warnings.add(
          "%s in %s may be older than Cascade's agent, and then cannot follow the emulation. If emulated code uses it, write it as a lambda."
              .formatted(reference, place));
    }
  }

  /** A function is a real clock if its result lies between two readings of that clock. */
  private Object read(RedirectedCall call, Object[] values) throws Throwable {
    Class<?> function = values.length == 0 || values[0] == null ? Void.class : values[0].getClass();
    if (!function.isHidden() || !clockMakers.contains(function.getNestHost().getName())) {
      return call.proceed(values);
    }
    Instant before = Instant.now();
    long beforeNanos = System.nanoTime();
    Object result = call.proceed(values);
    long afterNanos = System.nanoTime();
    Instant after = Instant.now();
    Sentry.Emulator emulator = ClockAndChance.emulator();
    if (result instanceof Instant time && !time.isBefore(before) && !time.isAfter(after)) {
      return emulator.now();
    } else if (isBetween(result, before.toEpochMilli(), after.toEpochMilli())) {
      return emulator.now().toEpochMilli();
    }
    return isBetween(result, beforeNanos, afterNanos) ? (Object) emulator.nanoTime() : result;
  }

  private static boolean isBetween(Object result, long first, long last) {
    return result instanceof Long time && first <= time && time <= last;
  }
}
