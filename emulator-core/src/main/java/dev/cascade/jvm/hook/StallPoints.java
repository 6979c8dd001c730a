package dev.cascade.jvm.hook;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Adds a call at each place where a thread can be stalled: at monitors, calls of {@code
 * java.util.concurrent}, atomic accesses, volatile fields, collections, and input or output. One
 * object serves a class path, whose classes bound what it keeps.
 */
public final class StallPoints {
  private static final String CONCURRENT = "java/util/concurrent/";

  /** Its types that synchronize nothing themselves. */
  private static final Pattern PLAIN =
      Pattern.compile(
          ".*/(TimeUnit|ThreadLocalRandom|Callable|ThreadFactory|Delayed|Flow\\$.*|.*Exception)");

  private static final Pattern COLLECTION =
      Pattern.compile(
          "java/util/(Collection|List|Queue|Deque|(Sorted|Navigable)?(Map|Set)|Abstract(Map|Queue|Set|List)|Hashtable|Vector|Stack)");

  private static final Pattern INPUT_OR_OUTPUT =
      Pattern.compile(
          "java/io/(File|.*Stream|.*Reader|.*Writer|RandomAccessFile)|java/nio/(channels/.*Channel|file/Files)|java/net/(.*Socket|.*URLConnection)");

  private static final Pattern ATOMIC_ACCESS =
      Pattern.compile("compareAnd.*|getAnd.*|putOrdered.*|.*Volatile");

  private final Function<String, byte @Nullable []> files;
  private final Map<String, Optional<Outline>> outlines = new ConcurrentSkipListMap<>();

  private record Outline(String parent, Set<String> fields, Set<String> volatileFields) {
    static Outline of(ClassNode type) {
      Outline outline =
          new Outline(
              Objects.requireNonNullElse(type.superName, ""), new TreeSet<>(), new TreeSet<>());
      for (FieldNode field : type.fields) {
        ((field.access & Opcodes.ACC_VOLATILE) == 0 ? outline.fields : outline.volatileFields)
            .add(field.name);
      }
      return outline;
    }
  }

  /**
   * Prepares for a class path.
   *
   * @param files finds a class by its name with slashes; null if there is none
   */
  public StallPoints(Function<String, byte @Nullable []> files) {
    this.files = files;
  }

  /** A generated class has no source to show, and may have another name in the next run. */
  boolean takes(ClassNode type) {
    return files.apply(type.name) != null
        || (type.sourceFile != null && !type.sourceFile.startsWith("<"));
  }

  /** Takes the method's instructions as they were read. */
  void addTo(Body body, AbstractInsnNode[] original) {
    int line = 0;
    for (AbstractInsnNode node : original) {
      if (node instanceof LineNumberNode at) {
        line = at.line;
      } else if (node instanceof MethodInsnNode call) {
        addAtCall(body, call, line);
      } else if (node instanceof FieldInsnNode field && isVolatile(body.owner, field)) {
        body.before(node, point(body, line, field.name, Entry.REACH));
      } else if (node.getOpcode() == Opcodes.MONITORENTER) {
        body.before(node, point(body, line, "synchronized", Entry.REACH));
      } else if (node.getOpcode() == Opcodes.MONITOREXIT) {
        addAfterExit(body, node, line);
      }
    }
  }

  /** Call it once the method takes its monitor in code. */
  static void addBeforeMonitor(Body body, AbstractInsnNode[] original) {
    LabelNode start = new LabelNode();
    int line =
        Stream.of(original)
            .filter(LineNumberNode.class::isInstance)
            .mapToInt(node -> ((LineNumberNode) node).line)
            .findFirst()
            .orElse(0);
    body.code.insert(point(body, line, "synchronized", Entry.REACH));
    body.code.insert(Code.of(start, new LineNumberNode(line, start)));
  }

  /**
   * A handler that exits the monitor covers the exit, so the point follows the end of its range.
   */
  private static void addAfterExit(Body body, AbstractInsnNode exit, int line) {
    AbstractInsnNode next =
        exit.getNext() instanceof LabelNode end ? Body.instructionAt(end) : null;
    if (next != null && !(next.getNext() != null && next.getNext().getOpcode() == Opcodes.ATHROW)) {
      body.before(next, point(body, line, "end-of-synchronized", Entry.REACH));
    }
  }

  private void addAtCall(Body body, MethodInsnNode call, int line) {
    boolean hasReceiver = call.getOpcode() != Opcodes.INVOKESTATIC && !call.name.equals("<init>");
    if (hasReceiver && synchronizes(call)) {
      if (call.name.startsWith("unlock")) { // before it, only the lock's owner could go on
        body.code.insert(call, point(body, line, call.name, Entry.REACH));
      } else {
        body.before(call, point(body, line, call.name, Entry.REACH));
      }
    } else if (hasReceiver && COLLECTION.matcher(call.owner).matches()) {
      InsnList test = body.copy(Code.operands(call.owner, false, call.desc));
      test.add(new VarInsnNode(Opcodes.ALOAD, body.scratch()));
      test.add(point(body, line, call.name, Entry.REACH_COLLECTION));
      body.before(call, test);
    } else if (call.owner.startsWith("java/") && INPUT_OR_OUTPUT.matcher(call.owner).matches()) {
      body.before(
          call, point(body, line, call.name.equals("<init>") ? "open" : call.name, Entry.REACH_IO));
    }
  }

  private boolean synchronizes(MethodInsnNode call) {
    String type = call.owner;
    for (Outline own = outlineOf(type); own != null; own = outlineOf(type)) {
      type = own.parent;
    }
    return type.startsWith(CONCURRENT)
        ? !PLAIN.matcher(type).matches()
        : type.equals("java/lang/invoke/VarHandle")
            || (type.equals("sun/misc/Unsafe") && ATOMIC_ACCESS.matcher(call.name).matches());
  }

  private boolean isVolatile(ClassNode user, FieldInsnNode use) {
    Outline type = outlineOf(use.owner);
    if (type == null && use.owner.equals(user.name)) {
      type = Outline.of(user);
    }
    while (type != null && !type.fields.contains(use.name)) {
      if (type.volatileFields.contains(use.name)) {
        return true;
      }
      type = outlineOf(type.parent);
    }
    return false;
  }

  /** Null for a class that is not on the class path, as those of the JDK. */
  private @Nullable Outline outlineOf(String name) {
    return name.startsWith("java/") || name.startsWith("[")
        ? null
        : outlines
            .computeIfAbsent(
                name, any -> Optional.ofNullable(files.apply(name)).map(StallPoints::read))
            .orElse(null);
  }

  private static Outline read(byte[] file) {
    ClassNode type = new ClassNode();
    new ClassReader(file).accept(type, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
    return Outline.of(type);
  }

  private static InsnList point(Body body, int line, String call, Entry hook) {
    String name =
        "%s.%s:%d/%s".formatted(body.owner.name.replace('/', '.'), body.method.name, line, call);
    return Code.of(new LdcInsnNode(name), hook.call());
  }
}
