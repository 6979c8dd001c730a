package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.ICONST_1;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.MONITORENTER;
import static org.objectweb.asm.Opcodes.MONITOREXIT;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.V1_8;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Rewrites one class of a program. Only emulated threads run it, so it keeps no real monitor. */
public final class ProgramRewriter {
  private final HookTable table = JdkRewriter.installed().table;
  private final ClassNode type;
  private final @Nullable Sharing sharing;
  private final boolean isShared;
  private final boolean isDebugged = table.has(Entry.CREATED);
  private final Set<String> tooLarge;
  private final @Nullable StallPoints points;

  /** Whether it is an older interface that has got a private method. */
  private boolean needsJava8;

  /** Describes the classes that processes share, each with its own static fields. */
  public interface Sharing {
    /** Returns null for a class that needs no initialization. */
    @Nullable StaticLayout layout(String type);

    /** Whether a class has a static initializer, apart from one that an agent has added. */
    boolean hasInitializer(String type);

    /** Finds a field, also an inherited one; null if it stays in its class. */
    @Nullable Integer slot(String owner, String field);

    /** Returns a class or its nearest superclass, to which another one may cast. */
    String accessible(String type, String from);

    /** Returns Object for an interface or an unknown class, and null for Object. */
    @Nullable String superclassOf(String type);
  }

  private ProgramRewriter(
      ClassNode type,
      @Nullable Sharing sharing,
      boolean isShared,
      Set<String> tooLarge,
      @Nullable StallPoints points) {
    this.points = points != null && points.takes(type) ? points : null;
    this.type = type;
    this.sharing = sharing;
    this.isShared = isShared;
    this.tooLarge = tooLarge;
  }

  /**
   * Returns the new class file.
   *
   * @param stored the file before any other agent has changed it; null if that is unknown
   * @param sharing null if the process has loaded all its classes anew
   * @param isShared false for a class of one of the program's own loaders
   * @param costed the names of the methods that have a cost
   * @param isInspected whether its objects must be visible in the frames of a waiting thread
   * @param points null if no stall may hold its threads
   */
  public static byte[] rewrite(
      byte[] file,
      byte @Nullable [] stored,
      @Nullable Sharing sharing,
      boolean isShared,
      List<String> costed,
      boolean isInspected,
      @Nullable StallPoints points) {
    ClassReader reader = new ClassReader(file);
    Set<String> tooLarge = new LinkedHashSet<>();
    while (true) {
      ClassNode type = Body.read(reader);
      CoverageProbes probes = new CoverageProbes(type, stored);
      LibraryFutures.addCalls(type);
      VertxFutures.addCalls(type);
      ScalaFutures.addCalls(type);
      if (isInspected) {
        PublishedObjects.addCalls(type, tooLarge);
      }
      CostedMethods.addCalls(type, costed);
      if (isShared) {
        StaticLayout.assignFirstValues(type);
      }
      ProgramRewriter rewriter = new ProgramRewriter(type, sharing, isShared, tooLarge, points);
      List<Body> bodies = new ArrayList<>();
      for (int i = 0; i < type.methods.size(); i++) { // it may add some
        bodies.add(rewriter.rewrite(type.methods.get(i)));
      }
      probes.restore();
      try {
        byte[] written = Body.write(reader, type, bodies);
        return rewriter.needsJava8
            ? Java8Classes.of(written, Objects.requireNonNull(sharing)::superclassOf)
            : written;
      } catch (MethodTooLargeException large) {
        if (!tooLarge.add(large.getMethodName())) {
          throw large;
        }
      }
    }
  }

  private Body rewrite(MethodNode method) {
    RoundCounters counters = new RoundCounters(method, !tooLarge.contains(method.name));
    Body body = new Body(type, method);
    if (body.code.size() == 0) {
      return body;
    }
    AbstractInsnNode[] original = body.code.toArray();
    Polls.addTo(body);
    counters.addTo(body);
    StallPoints stalls =
        tooLarge.contains(method.name) || method.name.equals(Code.INITIALIZER) ? null : points;
    if (stalls != null) {
      stalls.addTo(body, original);
    }
    for (AbstractInsnNode node : original) {
      rewrite(body, node);
    }
    if ((method.access & ACC_SYNCHRONIZED) != 0) {
      method.access &= ~ACC_SYNCHRONIZED;
      method.annotationDefault = true; // marks it for reflection; only abstract methods have one
      body.surround(Code.of(body.lock(), Entry.ENTER.call()), Entry.EXIT);
      if (stalls != null) {
        StallPoints.addBeforeMonitor(body, original);
      }
    }
    if (method.name.equals("finalize") && method.desc.equals("()V")) { // not for the collector
      InsnList isReal =
          Code.of(Entry.IS_EMULATED.call(), new InsnNode(ICONST_1), new InsnNode(Opcodes.IXOR));
      if (Stream.of(original)
          .anyMatch(
              one ->
                  one.getOpcode() >= 0
                      && one.getOpcode() != RETURN)) { // HotSpot ignores an empty one
        body.code.insert(body.when(isReal, Code.of(new InsnNode(RETURN))));
      }
    }
    if (isShared) {
      initializeInEachProcess(body);
    } else if (method.name.equals(Code.INITIALIZER)) {
      body.surround(
          Code.of(Code.classOf(type.name), Entry.BEGIN_INITIALIZER.call()), Entry.END_INITIALIZER);
    }
    return body;
  }

  private void rewrite(Body body, AbstractInsnNode node) {
    int opcode = node.getOpcode();
    if (isDebugged && bypassesConstructor(node) && !tooLarge.contains(body.method.name)) {
      body.code.insert(node, Code.of(new InsnNode(Opcodes.DUP), Entry.CREATED.call()));
    }
    if (node instanceof MethodInsnNode call) {
      if (opcode == INVOKESTATIC) {
        awaitInitializer(body, node, call.owner);
      }
      RawAccesses.show(body, call);
      Calls.rewrite(table, body, call, false);
    } else if (node instanceof InvokeDynamicInsnNode site) {
      MethodReferences.wrap(table, type, site);
    } else if (node instanceof FieldInsnNode field
        && (opcode == GETSTATIC || opcode == PUTSTATIC)) {
      awaitInitializer(body, node, field.owner);
      moveToProcess(body, field);
    } else if (opcode == NEW) {
      awaitInitializer(body, node, ((TypeInsnNode) node).desc);
      initializeBeforeArguments(body, (TypeInsnNode) node);
    } else if (opcode == MONITORENTER) {
      body.replace(node, Code.of(Entry.ENTER.call()));
    } else if (opcode == MONITOREXIT) {
      body.replace(node, Code.of(new InsnNode(POP), Entry.EXIT.call()));
    }
  }

  /** Whether an instruction may give a new array or a clone. */
  private static boolean bypassesConstructor(AbstractInsnNode node) {
    if (node instanceof MethodInsnNode call) {
      int result = Type.getReturnType(call.desc).getSort();
      return result == Type.ARRAY || (result == Type.OBJECT && call.name.equals("clone"));
    }
    int opcode = node.getOpcode();
    return opcode == Opcodes.NEWARRAY
        || opcode == Opcodes.ANEWARRAY
        || opcode == Opcodes.MULTIANEWARRAY;
  }

  /** The JVM would stop the real thread while another emulated one waits in that initializer. */
  private void awaitInitializer(Body body, AbstractInsnNode use, String owner) {
    if (!isShared
        && !owner.equals(type.name)
        && !JdkClasses.hasPackageOf(owner)
        && !tooLarge.contains(body.method.name)) {
      body.before(use, Code.of(Code.classOf(owner), Entry.AWAIT_INITIALIZER.call()));
    }
  }

  /** The constructor would initialize a shared class only after its arguments are computed. */
  private void initializeBeforeArguments(Body body, TypeInsnNode creation) {
    if (isShared && !creation.desc.equals(type.name) && !tooLarge.contains(body.method.name)) {
      StaticLayout layout = Objects.requireNonNull(sharing).layout(creation.desc);
      if (layout != null) {
        body.before(creation, Code.of(new LdcInsnNode(layout.id()), Entry.INITIALIZE.call()));
      }
    }
  }

  private void moveToProcess(Body body, FieldInsnNode field) {
    Integer slot = JdkStatics.slot(field.owner, field.name);
    if (slot != null) {
      body.replace(field, StaticLayout.access(field, slot));
      return;
    }
    slot = sharing == null ? null : sharing.slot(field.owner, field.name);
    if (sharing == null || slot == null) {
      return;
    }
    InsnList access =
        StaticLayout.access(
            field, slot, sharing.accessible(Type.getType(field.desc).getInternalName(), type.name));
    if (isShared) {
      body.replace(field, access);
    } else { // its loader may have a class of that name too
      body.replaceIf(field, Code.of(Code.classOf(field.owner), Entry.IS_SHARED.call()), access);
    }
  }

  private void initializeInEachProcess(Body body) {
    MethodNode method = body.method;
    StaticLayout layout = Objects.requireNonNull(sharing).layout(type.name);
    if (layout == null) {
      return;
    }
    if (method.name.equals(Code.INITIALIZER)) {
      if (!sharing.hasInitializer(type.name)) {
        return; // an agent's fields stay in the class, and the real JVM sets them once
      }
      method.name = StaticLayout.INITIALIZER;
      method.access = ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC;
      int version = type.version & 0xffff;
      needsJava8 = (type.access & ACC_INTERFACE) != 0 && version < V1_8;
      if (version == Opcodes.V9 || version == Opcodes.V10) {
        type.version = V1_8; // the same code, but it may set a final field that JaCoCo has added
      }
    } else if (method.name.equals("<init>")
        || (Code.isStatic(method.access)
            && ((method.access & ACC_PRIVATE) == 0
                || !method.name.startsWith("$")))) { // not for helpers of tools
      body.code.insert(Code.of(new LdcInsnNode(layout.id()), Entry.INITIALIZE.call()));
    }
  }
}
