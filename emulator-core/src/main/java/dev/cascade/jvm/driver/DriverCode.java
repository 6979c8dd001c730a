package dev.cascade.jvm.driver;

import dev.cascade.history.Invocation;
import dev.cascade.jvm.classes.ClassPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Tells from a program's bytecode whether a waiting thread has yet to report an outcome.
 *
 * <p>The wait itself does not show that: a pool's idle worker and a caller that waits for a pooled
 * connection both park at a queue. But once its call returns, only the caller goes on to use an
 * {@link Invocation} that it already has. Exception handlers are not followed, as an asynchronous
 * driver may have one around all its code.
 */
final class DriverCode {
  private static final Type INVOCATION = Type.getType(Invocation.class);

  /**
   * Levels of calls that are followed; a guess at a helper inside a wrapper. More read more
   * classes.
   */
  private static final int DEPTH_MAX = 2;

  /** The best that some path through a method reaches. */
  private enum Reach {
    /** It uses an invocation that it had before. */
    USE,
    /** It returns, and has not touched one. */
    RETURN,
    /** All paths get another invocation first, throw, or never end. */
    NOTHING
  }

  private final ClassPath path;
  private final Map<String, ClassNode> classes = new TreeMap<>();

  DriverCode(ClassPath path) {
    this.path = path;
  }

  /** Whether some frame goes on to report an outcome, or to pass its invocation on. */
  boolean hasOutcomeAhead(List<StackTraceElement> stack) {
    String callee = "";
    for (StackTraceElement frame : stack) {
      for (AbstractInsnNode call : callsAt(frame, callee)) {
        if (!yieldsInvocation(call) && follow(call.getNext(), 0) == Reach.USE) {
          return true;
        }
      }
      callee = frame.getMethodName();
    }
    return false;
  }

  /** Whether the method of some frame begins operations. */
  boolean beginsOperations(List<StackTraceElement> stack) {
    return stack.stream()
        .flatMap(this::methodsOf)
        .flatMap(method -> Stream.of(method.instructions.toArray()))
        .anyMatch(DriverCode::yieldsInvocation);
  }

  /**
   * A frame has only a line. Its callee's name tells the calls there apart, except for a lambda.
   */
  private List<AbstractInsnNode> callsAt(StackTraceElement frame, String callee) {
    List<AbstractInsnNode> calls = new ArrayList<>();
    for (MethodNode method : methodsOf(frame).toList()) {
      boolean isInLine = false;
      for (AbstractInsnNode one : method.instructions) {
        if (one instanceof LineNumberNode number) {
          isInLine = number.line == frame.getLineNumber();
        } else if (isInLine
            && (one instanceof MethodInsnNode || one.getOpcode() == Opcodes.MONITORENTER)) {
          calls.add(one);
        }
      }
    }
    List<AbstractInsnNode> named =
        calls.stream()
            .filter(one -> one instanceof MethodInsnNode call && call.name.equals(callee))
            .toList();
    return named.isEmpty() ? calls : named;
  }

  private Reach follow(AbstractInsnNode first, int depth) {
    Reach best = Reach.NOTHING;
    Set<AbstractInsnNode> seen = new LinkedHashSet<>();
    Deque<AbstractInsnNode> open = new ArrayDeque<>(List.of(first));
    while (!open.isEmpty()) {
      AbstractInsnNode next = open.remove();
      Reach step = seen.add(next) ? reachOf(next, depth) : Reach.NOTHING;
      if (step == Reach.USE) {
        return step;
      } else if (next.getOpcode() >= Opcodes.IRETURN && next.getOpcode() <= Opcodes.RETURN) {
        best = Reach.RETURN;
      } else if (step == Reach.RETURN) {
        successorsOf(next).forEach(open::add);
      }
    }
    return best;
  }

  private Reach reachOf(AbstractInsnNode one, int depth) {
    if (usesInvocation(one)) {
      return Reach.USE;
    } else if (yieldsInvocation(one) || one.getOpcode() == Opcodes.ATHROW) {
      return Reach.NOTHING;
    } else if (one instanceof MethodInsnNode call && depth < DEPTH_MAX) {
      return methodsOf(call.owner, call.name)
          .filter(method -> method.desc.equals(call.desc) && method.instructions.size() > 0)
          .findFirst()
          .map(method -> follow(method.instructions.getFirst(), depth + 1))
          .orElse(Reach.RETURN);
    }
    return Reach.RETURN;
  }

  private static boolean usesInvocation(AbstractInsnNode one) {
    if (one instanceof MethodInsnNode call) {
      return call.owner.equals(INVOCATION.getInternalName()) || takesInvocation(call.desc);
    }
    return one instanceof InvokeDynamicInsnNode lambda && takesInvocation(lambda.desc);
  }

  private static boolean takesInvocation(String descriptor) {
    return List.of(Type.getArgumentTypes(descriptor)).contains(INVOCATION);
  }

  /** Whether it begins an operation, or fetches one from a collection or from another object. */
  private static boolean yieldsInvocation(AbstractInsnNode one) {
    if (one instanceof MethodInsnNode call) {
      return Type.getReturnType(call.desc).equals(INVOCATION);
    } else if (one instanceof FieldInsnNode field && field.getOpcode() == Opcodes.GETFIELD) {
      boolean isOfThis = field.getPrevious() instanceof VarInsnNode load && load.var == 0;
      return !isOfThis && field.desc.equals(INVOCATION.getDescriptor());
    }
    return one instanceof TypeInsnNode cast && cast.desc.equals(INVOCATION.getInternalName());
  }

  private static Stream<AbstractInsnNode> successorsOf(AbstractInsnNode one) {
    if (one instanceof JumpInsnNode jump) {
      return jump.getOpcode() == Opcodes.GOTO
          ? Stream.of(jump.label)
          : Stream.of(jump.label, jump.getNext());
    } else if (one instanceof TableSwitchInsnNode table) {
      return Stream.concat(table.labels.stream(), Stream.of(table.dflt));
    } else if (one instanceof LookupSwitchInsnNode lookup) {
      return Stream.concat(lookup.labels.stream(), Stream.of(lookup.dflt));
    }
    return Stream.ofNullable(one.getNext());
  }

  private Stream<MethodNode> methodsOf(StackTraceElement frame) {
    return methodsOf(frame.getClassName().replace('.', '/'), frame.getMethodName());
  }

  private Stream<MethodNode> methodsOf(String owner, String name) {
    return classes.computeIfAbsent(owner, this::read).methods.stream()
        .filter(method -> method.name.equals(name));
  }

  /** A class that is not on the class path, as those of the JDK, has no methods here. */
  private ClassNode read(String name) {
    ClassNode type = new ClassNode();
    byte[] file = path.fileOf(name);
    if (file != null) {
      new ClassReader(file).accept(type, ClassReader.SKIP_FRAMES);
    }
    return type;
  }
}
