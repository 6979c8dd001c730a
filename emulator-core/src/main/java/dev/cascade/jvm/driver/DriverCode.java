package dev.cascade.jvm.driver;

import dev.cascade.history.Invocation;
import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.jvm.classes.Loaders;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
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
  private static final String DRIVER = "dev/cascade/models/jvm/Driver";

  /**
   * Levels of calls that are followed; a guess at a helper inside a wrapper. More read more
   * classes.
   */
  private static final int DEPTH_MAX = 2;

  /** The JDK's holders of one value. Unlike a collection, they give back what was put in. */
  private static final List<String> CELLS =
      Stream.of(AtomicReference.class, Optional.class, ThreadLocal.class)
          .map(Type::getInternalName)
          .toList();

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
  private final Set<AbstractInsnNode> arrayLoads = new LinkedHashSet<>();

  DriverCode(ClassPath path) {
    this.path = path;
  }

  /**
   * What is known of a thread.
   *
   * @param wrappers the classes between its variable and an invocation; null if it holds none
   * @param mayGiveUp whether unknown and failed count as a use. A watchdog calls only these
   * @param mayFetch whether an invocation that it will take from a collection counts
   */
  record Holding(@Nullable List<Class<?>> wrappers, boolean mayGiveUp, boolean mayFetch) {
    Holding(@Nullable List<Class<?>> wrappers, boolean mayGiveUp) {
      this(wrappers, mayGiveUp, false);
    }

    static Holding inCollection(boolean mayGiveUp) {
      return new Holding(null, mayGiveUp, true);
    }
  }

  /** Whether some frame goes on to report an outcome, or to pass its invocation on. */
  boolean hasOutcomeAhead(List<StackTraceElement> stack, Holding holding) {
    return callsIn(stack)
        .anyMatch(
            call -> !yieldsInvocation(call) && follow(call.getNext(), 0, holding) == Reach.USE);
  }

  /**
   * Whether some frame returns only at the end of the run, and never comes back to the place where
   * an operation began. An asynchronous driver collects its replies in such a loop.
   */
  boolean loopsForever(List<StackTraceElement> stack, StackTraceElement begin) {
    List<AbstractInsnNode> line = codeOfLine(begin);
    return callsIn(stack)
        .anyMatch(
            call ->
                !reaches(call, line::contains, one -> false)
                    && !reaches(
                        call, DriverCode::isReturn, one -> isCallOf(one, DRIVER, "isEnding")));
  }

  /** Whether a frame waits for no value, and may then give operations up, as at a shutdown. */
  boolean mayGiveUpAfterASignal(List<StackTraceElement> stack) {
    return callsIn(stack)
        .filter(call -> call instanceof MethodInsnNode wait && wait.desc.endsWith(")V"))
        .anyMatch(
            call ->
                reaches(
                    call,
                    one -> isCallOf(one, INVOCATION.getInternalName(), "unknown"),
                    one -> isCallOf(one, DRIVER, "invoke")));
  }

  private static boolean isCallOf(AbstractInsnNode one, String owner, String name) {
    return one instanceof MethodInsnNode call && call.owner.equals(owner) && call.name.equals(name);
  }

  /** Whether a frame will read a variable's present value, wherever in its line it stands. */
  boolean readsAgain(StackTraceElement frame, String callee, int slot) {
    List<AbstractInsnNode> line = codeOfLine(frame);
    List<AbstractInsnNode> calls = callsOf(line, callee);
    return !line.isEmpty()
        && (calls.isEmpty() ? line : calls).stream().allMatch(place -> readsAfter(place, slot));
  }

  private static boolean isAccess(AbstractInsnNode one, int opcode, int slot) {
    return one.getOpcode() == opcode && ((VarInsnNode) one).var == slot;
  }

  private static boolean readsAfter(AbstractInsnNode from, int slot) {
    return reaches(
        from,
        one -> isAccess(one, Opcodes.ALOAD, slot),
        one -> isAccess(one, Opcodes.ASTORE, slot));
  }

  private static boolean reaches(
      AbstractInsnNode from,
      Predicate<AbstractInsnNode> goal,
      Predicate<AbstractInsnNode> barrier) {
    Set<AbstractInsnNode> seen = new LinkedHashSet<>();
    Deque<AbstractInsnNode> open = new ArrayDeque<>(successorsOf(from).toList());
    while (!open.isEmpty()) {
      AbstractInsnNode next = open.remove();
      if (goal.test(next)) {
        return true;
      } else if (seen.add(next) && !barrier.test(next)) {
        successorsOf(next).forEach(open::add);
      }
    }
    return false;
  }

  /** Whether some frame waits for what it has made with an invocation, as for a callback. */
  boolean awaitsItsCallback(List<StackTraceElement> stack) {
    return callsIn(stack).flatMap(Statements::leadingTo).anyMatch(one -> leadsToUse(one, 0));
  }

  private boolean leadsToUse(AbstractInsnNode one, int depth) {
    return usesInvocation(one)
        || (one instanceof MethodInsnNode call
            && depth < DEPTH_MAX
            && !yieldsInvocation(call)
            && bodyOf(call).stream()
                .flatMap(method -> Stream.of(method.instructions.toArray()))
                .anyMatch(inner -> leadsToUse(inner, depth + 1)));
  }

  private Stream<AbstractInsnNode> callsIn(List<StackTraceElement> stack) {
    return IntStream.range(0, stack.size()).mapToObj(i -> callsAt(stack, i)).flatMap(List::stream);
  }

  /** Whether the method of some frame begins operations. */
  boolean beginsOperations(List<StackTraceElement> stack) {
    return stack.stream()
        .flatMap(this::methodsOf)
        .flatMap(method -> Stream.of(method.instructions.toArray()))
        .anyMatch(this::yieldsInvocation);
  }

  /**
   * A frame has only a line. Its callee's name tells the calls there apart, except for a lambda.
   */
  private List<AbstractInsnNode> callsAt(List<StackTraceElement> stack, int index) {
    List<AbstractInsnNode> line = codeOfLine(stack.get(index));
    List<AbstractInsnNode> named =
        callsOf(line, index == 0 ? "" : stack.get(index - 1).getMethodName());
    return named.isEmpty()
        ? line.stream()
            .filter(one -> one instanceof MethodInsnNode || one.getOpcode() == Opcodes.MONITORENTER)
            .toList()
        : named;
  }

  private static List<AbstractInsnNode> callsOf(List<AbstractInsnNode> line, String callee) {
    return line.stream()
        .filter(one -> one instanceof MethodInsnNode call && call.name.equals(callee))
        .toList();
  }

  private List<AbstractInsnNode> codeOfLine(StackTraceElement frame) {
    List<AbstractInsnNode> line = new ArrayList<>();
    for (MethodNode method : methodsOf(frame).toList()) {
      boolean isInLine = false;
      for (AbstractInsnNode one : method.instructions) {
        if (one instanceof LineNumberNode number) {
          isInLine = number.line == frame.getLineNumber();
        } else if (isInLine && one.getOpcode() >= 0) {
          line.add(one);
        }
      }
    }
    return line;
  }

  private Reach follow(AbstractInsnNode first, int depth, Holding holding) {
    Reach best = Reach.NOTHING;
    Set<AbstractInsnNode> seen = new LinkedHashSet<>();
    Deque<AbstractInsnNode> open = new ArrayDeque<>(List.of(first));
    while (!open.isEmpty()) {
      AbstractInsnNode next = open.remove();
      Reach step = seen.add(next) ? reachOf(next, depth, holding) : Reach.NOTHING;
      if (step == Reach.USE) {
        return step;
      } else if (isReturn(next)) {
        best = Reach.RETURN;
      } else if (step == Reach.RETURN) {
        successorsOf(next).forEach(open::add);
      }
    }
    return best;
  }

  private Reach reachOf(AbstractInsnNode one, int depth, Holding holding) {
    if (one instanceof MethodInsnNode call && call.owner.equals(INVOCATION.getInternalName())) {
      return holding.mayGiveUp || call.name.equals("ok") ? Reach.USE : Reach.RETURN;
    } else if (one.getOpcode() == Opcodes.ATHROW || getsAnother(one, holding)) {
      return Reach.NOTHING;
    } else if (holding.mayFetch && reportsForEach(one, depth, holding)) {
      return Reach.USE;
    }
    List<Class<?>> wrappers = Objects.requireNonNullElse(holding.wrappers, List.of());
    if (one instanceof MethodInsnNode call && depth < DEPTH_MAX + wrappers.size()) {
      Optional<Reach> inside =
          Stream.concat(Stream.of(call), wrappers.stream().flatMap(type -> targetsIn(type, call)))
              .flatMap(target -> reachInside(target, depth, holding).stream())
              .min(Comparator.naturalOrder());
      if (inside.isPresent()) {
        return inside.get();
      }
    }
    return usesInvocation(one) ? Reach.USE : Reach.RETURN;
  }

  /** A method of the program that returns an invocation is read, to tell a fetch from a begin. */
  private boolean getsAnother(AbstractInsnNode one, Holding holding) {
    if (!yieldsInvocation(one)) {
      return false;
    }
    return holding.mayFetch
        ? one instanceof MethodInsnNode call
            && (call.owner.equals(DRIVER) || bodyOf(call).isEmpty())
        : holding.wrappers == null || !unwraps(one);
  }

  /** Whether it makes a lambda that ends the invocations which it is given, as for forEach. */
  private boolean reportsForEach(AbstractInsnNode one, int depth, Holding holding) {
    return depth < DEPTH_MAX
        && one instanceof InvokeDynamicInsnNode site
        && site.bsmArgs.length > 2
        && site.bsmArgs[1] instanceof Handle body
        && site.bsmArgs[2] instanceof Type signature
        && Stream.of(signature.getArgumentTypes())
            .anyMatch(type -> holdsInvocation(type.getInternalName()))
        && reachInside(callOf(body), depth, holding).equals(Optional.of(Reach.USE));
  }

  private static MethodInsnNode callOf(Handle body) {
    return new MethodInsnNode(
        Opcodes.INVOKEVIRTUAL, body.getOwner(), body.getName(), body.getDesc());
  }

  private Optional<Reach> reachInside(MethodInsnNode call, int depth, Holding holding) {
    return call.owner.equals(INVOCATION.getInternalName())
        ? Optional.of(reachOf(call, depth, holding))
        : bodyOf(call).map(method -> follow(method.instructions.getFirst(), depth + 1, holding));
  }

  /** Whether it reads a wrapper's field, or calls its accessor. */
  private static boolean unwraps(AbstractInsnNode one) {
    return one.getOpcode() == Opcodes.GETFIELD
        || (one.getOpcode() == Opcodes.INVOKEVIRTUAL
            && ((MethodInsnNode) one).desc.startsWith("()"));
  }

  /** The methods that a call would reach in an object of a class, which may be a lambda's. */
  private Stream<MethodInsnNode> targetsIn(Class<?> type, MethodInsnNode call) {
    if (call.getOpcode() != Opcodes.INVOKEVIRTUAL && call.getOpcode() != Opcodes.INVOKEINTERFACE) {
      return Stream.empty();
    }
    String source = Loaders.sourceNameOf(type).replace('.', '/');
    if (!type.isHidden()) {
      return Stream.of(new MethodInsnNode(call.getOpcode(), source, call.name, call.desc));
    }
    List<Type> captured =
        Stream.of(type.getDeclaredFields()).map(one -> Type.getType(one.getType())).toList();
    return withSuperclasses(source)
        .limit(1)
        .flatMap(host -> host.methods.stream())
        .flatMap(method -> Stream.of(method.instructions.toArray()))
        .flatMap(
            one ->
                one instanceof InvokeDynamicInsnNode site
                        && site.name.equals(call.name)
                        && List.of(Type.getArgumentTypes(site.desc)).equals(captured)
                        && site.bsmArgs.length > 1
                        && site.bsmArgs[1] instanceof Handle body
                    ? Stream.of(callOf(body))
                    : Stream.empty());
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
  private boolean yieldsInvocation(AbstractInsnNode one) {
    if (one instanceof MethodInsnNode call) {
      return Type.getReturnType(call.desc).equals(INVOCATION);
    } else if (one instanceof FieldInsnNode field && field.getOpcode() == Opcodes.GETFIELD) {
      boolean isOfThis = field.getPrevious() instanceof VarInsnNode load && load.var == 0;
      return !isOfThis && field.desc.equals(INVOCATION.getDescriptor());
    }
    if (one.getOpcode() == Opcodes.AALOAD) { // the instruction does not name the element's type
      return arrayLoads.contains(one);
    }
    return one instanceof TypeInsnNode cast
        && holdsInvocation(cast.desc)
        && one.getOpcode() != Opcodes.NEW
        && !(one.getPrevious() instanceof MethodInsnNode read
            && read.name.equals("get")
            && CELLS.contains(read.owner));
  }

  private boolean holdsInvocation(String type) {
    return type.equals(INVOCATION.getInternalName())
        || withSuperclasses(type)
            .flatMap(one -> one.fields.stream())
            .anyMatch(field -> field.desc.equals(INVOCATION.getDescriptor()));
  }

  private static boolean hasArrayOfInvocations(MethodNode method) {
    String array = "[" + INVOCATION.getDescriptor();
    return method.desc.contains(array)
        || Stream.of(method.instructions.toArray())
            .anyMatch(
                one ->
                    (one instanceof FieldInsnNode field && field.desc.equals(array))
                        || (one.getOpcode() == Opcodes.ANEWARRAY
                            && ((TypeInsnNode) one).desc.equals(INVOCATION.getInternalName())));
  }

  private static boolean isReturn(AbstractInsnNode one) {
    return one.getOpcode() >= Opcodes.IRETURN && one.getOpcode() <= Opcodes.RETURN;
  }

  private static Stream<AbstractInsnNode> successorsOf(AbstractInsnNode one) {
    if (isReturn(one) || one.getOpcode() == Opcodes.ATHROW) {
      return Stream.empty();
    } else if (one instanceof JumpInsnNode jump) {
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
    return withSuperclasses(frame.getClassName().replace('.', '/'))
        .limit(1)
        .flatMap(type -> type.methods.stream())
        .filter(method -> method.name.equals(frame.getMethodName()));
  }

  private Optional<MethodNode> bodyOf(MethodInsnNode call) {
    return withSuperclasses(call.owner)
        .flatMap(type -> type.methods.stream())
        .filter(method -> method.name.equals(call.name) && method.desc.equals(call.desc))
        .findFirst()
        .filter(method -> method.instructions.size() > 0);
  }

  private Stream<ClassNode> withSuperclasses(String name) {
    return Stream.iterate(
        classes.computeIfAbsent(name, this::read),
        type -> type.superName != null,
        type -> classes.computeIfAbsent(type.superName, this::read));
  }

  /** A class that is not on the class path, as those of the JDK, has no methods here. */
  private ClassNode read(String name) {
    ClassNode type = new ClassNode();
    byte[] file = path.fileOf(name);
    if (file != null) {
      new ClassReader(file).accept(type, ClassReader.SKIP_FRAMES);
    }
    type.methods.stream()
        .filter(DriverCode::hasArrayOfInvocations)
        .flatMap(method -> Stream.of(method.instructions.toArray()))
        .filter(one -> one.getOpcode() == Opcodes.AALOAD)
        .forEach(arrayLoads::add);
    return type;
  }
}
