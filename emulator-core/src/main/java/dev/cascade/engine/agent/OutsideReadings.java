package dev.cascade.engine.agent;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * Finds clock readings in static initializers and in the test, which a process might compare with
 * its host's clock. It reads class files, since such a reading may be older than the agent.
 */
public final class OutsideReadings {
  /** Calls that are followed; a guess. More would reach the time stamps inside libraries. */
  private static final int DEPTH = 2;

  private static final String INITIALIZER = "<clinit>()V";

  /** Stands for a test's constructors and its methods with {@code @BeforeEach} or the like. */
  private static final String SETUP = "<setup>";

  /** Stands for the initializers of the static fields that a class reads. */
  private static final String STATICS = "<statics>";

  private static final ClassValue<Map<String, Body>> BODIES =
      new ClassValue<>() {
        @Override
        protected Map<String, Body> computeValue(Class<?> type) {
          Reader reader = new Reader(type.getName());
          try {
            if (Origins.isUsers(type)) {
              Instrumenting.fileOf(type)
                  .ifPresent(file -> new ClassReader(file).accept(reader, ClassReader.SKIP_FRAMES));
            }
          } catch (IOException | IllegalArgumentException unreadable) { // Instrumenting warns
            return new TreeMap<>();
          }
          return reader.bodies;
        }
      };

  /** A method's first reading, as its place by the method's name, and its calls by class. */
  private record Body(Map<String, String> reading, Map<String, Set<String>> calls) {
    void addCall(String owner, String method) {
      if (!owner.startsWith("java/")) {
        calls.computeIfAbsent(owner.replace('/', '.'), unused -> new TreeSet<>()).add(method);
      }
    }
  }

  private OutsideReadings() {}

  /** Returns file and line, by method, of the readings around the code on this thread's stack. */
  public static Map<String, String> aroundThisTurn() {
    List<StackWalker.StackFrame> stack =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(
                frames ->
                    frames
                        .takeWhile(frame -> !frame.getClassName().startsWith("org.junit.platform."))
                        .toList());
    Map<String, String> found = new TreeMap<>();
    boolean isInTest = false;
    for (StackWalker.StackFrame frame : stack) {
      Class<?> type = frame.getDeclaringClass();
      isInTest |= Sentry.isTurn(frame);
      follow(type, STATICS, DEPTH + 1, found);
      if (isInTest) {
        follow(type, SETUP, DEPTH + 1, found);
        follow(type, frame.getMethodName() + frame.getDescriptor(), DEPTH, found);
      }
    }
    return found;
  }

  private static void follow(Class<?> type, String method, int depth, Map<String, String> found) {
    Body body = BODIES.get(type).get(method);
    if (body == null) {
      return;
    }
    found.putAll(body.reading());
    if (depth > 0) {
      body.calls()
          .forEach(
              (owner, methods) -> {
                Class<?> called = Origins.find(owner, type.getClassLoader());
                if (called != null) {
                  methods.forEach(one -> follow(called, one, depth - 1, found));
                }
              });
    }
  }

  private static final class Reader extends ClassVisitor {
    private final Map<String, Body> bodies = new TreeMap<>();
    private final String type;
    private @Nullable String file;
    private int line;

    Reader(String type) {
      super(Opcodes.ASM9);
      this.type = type;
    }

    private Body body(String method) {
      return bodies.computeIfAbsent(method, unused -> new Body(new TreeMap<>(), new TreeMap<>()));
    }

    private boolean readsClock(String owner, String method) {
      int rule = CallTable.current().treatment(type, owner, method).rule();
      return rule == CallTable.NONE
          ? owner.startsWith("scala/concurrent/duration/") && method.matches("(now|fromNow)\\(.*")
          : RealCall.ALL.get(rule).kind() == RealCall.Kind.CLOCK;
    }

    @Override
    public void visitSource(String source, String debug) {
      file = source;
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] thrown) {
      String method = name + descriptor;
      String caller = type + "." + name;
      if (name.equals("<init>")) {
        body(SETUP).addCall(type, method);
      }
      return new MethodVisitor(Opcodes.ASM9) {
        @Override
        public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean isVisible) {
          if (annotation.contains("/Before")) {
            body(SETUP).addCall(type, method);
          }
          return null;
        }

        @Override
        public void visitLineNumber(int number, Label start) {
          line = number;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String field, String fieldType) {
          if (opcode == Opcodes.GETSTATIC) {
            body(STATICS).addCall(owner, INITIALIZER);
          }
        }

        @Override
        public void visitMethodInsn(
            int opcode, String owner, String called, String calledType, boolean isInterface) {
          if (readsClock(owner, called + calledType) && !RealCall.isHarmless(caller)) {
            body(method).reading().putIfAbsent(caller, file + ":" + line);
          }
          body(method).addCall(owner, called + calledType);
        }
      };
    }
  }
}
