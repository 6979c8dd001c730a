package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.ICONST_1;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.ISTORE;
import static org.objectweb.asm.Opcodes.MONITORENTER;
import static org.objectweb.asm.Opcodes.MONITOREXIT;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Applies the hooks to classes of the JDK. It adds no member, so these may be loaded already. */
public final class JdkRewriter {
  /** The JVM's own machinery, which never waits. It gets only the hooks that name its methods. */
  private static final List<String> MACHINERY =
      List.of(
          Bridge.NAME,
          "java/lang/invoke/",
          "java/lang/classfile/",
          "java/lang/constant/",
          "java/lang/module/",
          "java/lang/VirtualThread",
          "jdk/internal/classfile/",
          "jdk/internal/constant/",
          "jdk/internal/jimage/",
          "jdk/internal/module/",
          "jdk/internal/org/objectweb/",
          "jdk/internal/vm/Continuation",
          "jdk/jfr/",
          "sun/instrument/");

  /** Tags of the constant pool (JVMS 4.4). */
  private static final int FIELD = 9;

  private static final int INTERFACE_METHOD = 11;

  private static volatile @Nullable JdkRewriter installed;

  final HookTable table;

  private JdkRewriter(HookTable table) {
    this.table = table;
  }

  /** Sets the hooks of this JVM. */
  public static void install(HookTable table) {
    installed = new JdkRewriter(table);
  }

  public static JdkRewriter installed() {
    return Objects.requireNonNull(installed);
  }

  private static boolean isMachinery(String name) {
    for (String prefix : MACHINERY) {
      if (name.startsWith(prefix)) {
        return !name.equals("java/lang/invoke/MethodType"); // often the first to hash a class
      }
    }
    return false;
  }

  /**
   * Whether a class needs any change.
   *
   * @param isInitialized whether its static initializer has run
   */
  public boolean concerns(String name, byte[] file, boolean isInitialized) {
    if (!table.bodiesOf(name).isEmpty() || isMachinery(name)) {
      return !table.bodiesOf(name).isEmpty();
    }
    ClassReader reader = new ClassReader(file);
    if (TableKeys.isView(name)
        || usesHookedMember(reader)
        || (maySpin(name) && hasCounters(reader))) {
      return true;
    }
    MonitorScan scan = new MonitorScan(isInitialized);
    reader.accept(scan, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return scan.isConcerned;
  }

  /**
   * The JDK's code without locks is in one package. Its hash map waits at monitors, and holds the
   * caches that processes share with real threads.
   */
  private static boolean maySpin(String name) {
    return name.startsWith("java/util/concurrent/")
        && !name.startsWith("java/util/concurrent/ConcurrentHashMap");
  }

  private static boolean hasCounters(ClassReader reader) {
    for (MethodNode method : Body.read(reader).methods) {
      if (!new RoundCounters(method, true).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private boolean usesHookedMember(ClassReader reader) {
    char[] buffer = new char[reader.getMaxStringLength()];
    for (int i = 1; i < reader.getItemCount(); i++) {
      int at = reader.getItem(i);
      int tag = at == 0 ? 0 : reader.readByte(at - 1);
      if (tag < FIELD || tag > INTERFACE_METHOD) {
        continue;
      }
      int member = reader.getItem(reader.readUnsignedShort(at + 2));
      String owner = reader.readClass(at, buffer);
      String name = reader.readUTF8(member, buffer);
      String descriptor = reader.readUTF8(member + 2, buffer);
      if (tag == FIELD
          ? JdkStatics.slot(owner, name) != null
          : Calls.stampFor(owner, name, descriptor) != null
              || (table.hasNative(name)
                  && (table.target(owner, name, descriptor, true) != null
                      || table.target(owner, name, descriptor, false) != null))) {
        return true;
      }
    }
    return false;
  }

  /** Looks for a monitor, a write to a shared field, or an initializer that has yet to run. */
  private static final class MonitorScan extends ClassVisitor {
    private final boolean isInitialized;
    private boolean isConcerned;

    MonitorScan(boolean isInitialized) {
      super(ASM9);
      this.isInitialized = isInitialized;
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      isConcerned |=
          (access & ACC_SYNCHRONIZED) != 0 || (!isInitialized && name.equals(Code.INITIALIZER));
      return isConcerned
          ? null
          : new MethodVisitor(ASM9) {
            @Override
            public void visitInsn(int opcode) {
              isConcerned |= opcode == MONITORENTER;
            }

            @Override
            public void visitFieldInsn(int opcode, String owner, String field, String type) {
              isConcerned |=
                  opcode == Opcodes.PUTSTATIC
                      && !name.equals(Code.INITIALIZER)
                      && !SharedStatics.isListed(owner, field);
            }
          };
    }
  }

  public byte[] rewrite(byte[] file) {

    ClassReader reader = new ClassReader(file);
    ClassNode type = Body.read(reader);
    List<Body> bodies = new ArrayList<>();
    for (MethodNode method : type.methods) {
      bodies.add(rewrite(type, method));
    }
    return Body.write(reader, type, bodies);
  }

  Body rewrite(ClassNode type, MethodNode method) {
    RoundCounters counters = new RoundCounters(method, maySpin(type.name));
    Body body = new Body(type, method);
    counters.addTo(body);
    if (body.code.size() == 0) {
      return body;
    }
    if (method.name.equals(Code.INITIALIZER)) { // once in a JVM, so it must not draw from a run
      body.surround(Code.of(new InsnNode(ICONST_1), Entry.BEGIN_OUTSIDE.call()), Entry.END_OUTSIDE);
    } else if (!isMachinery(type.name)) {
      for (AbstractInsnNode node : body.code.toArray()) {
        rewrite(body, node);
      }
      if ((method.access & ACC_SYNCHRONIZED) != 0) {
        body.surround(Code.of(body.lock(), Entry.ENTER_JDK_METHOD.call()), Entry.EXIT);
      }
    }
    return withRules(body);
  }

  private void rewrite(Body body, AbstractInsnNode node) {
    if (node instanceof MethodInsnNode call) {
      TableKeys.rewrite(body, call);
      Calls.rewrite(table, body, call, true);
    } else if (node instanceof FieldInsnNode field) {
      Integer slot = JdkStatics.slot(field.owner, field.name);
      if (slot != null) {
        body.replaceIf(field, Code.of(Entry.IS_EMULATED.call()), StaticLayout.access(field, slot));
      } else if (SharedStatics.refuses(body.method, field)) {
        body.before(
            field,
            Code.of(new LdcInsnNode(field.owner + "." + field.name), Entry.REFUSE_WRITE.call()));
      }
    } else if (node.getOpcode() == MONITORENTER) {
      body.before(node, Code.of(new InsnNode(DUP), Entry.ENTER_JDK_BLOCK.call()));
    } else if (node.getOpcode() == MONITOREXIT) {
      // Behind the range of the block's handler, or HotSpot would not compile the method.
      body.code.insert(node.getNext() instanceof LabelNode end ? end : node, Entry.EXIT.call());
    }
  }

  /** Lets emulated threads run the original bodies of a class that another agent has changed. */
  public byte[] bypass(byte[] changed, byte[] original) {
    boolean hasHooks =
        new String(changed, StandardCharsets.ISO_8859_1).contains(Bridge.NAME); // else they follow
    ClassNode pure = Body.read(new ClassReader(hasHooks ? rewrite(original) : original));
    ClassReader reader = new ClassReader(changed);
    ClassNode type = Body.read(reader);
    List<Body> bodies = new ArrayList<>();
    for (MethodNode method : type.methods) {
      Body body = new Body(type, method);
      for (MethodNode own : pure.methods) {
        if (own.name.equals(method.name)
            && own.desc.equals(method.desc)
            && own.instructions.size() > 0
            && !own.name.equals(Code.INITIALIZER)) {
          body.branchTo(Code.of(Entry.IS_EMULATED.call()), own);
        }
      }
      bodies.add(body);
    }
    return Body.write(reader, type, bodies);
  }

  private Body withRules(Body body) {
    List<Rule> rules =
        table
            .bodiesOf(body.owner.name)
            .getOrDefault(body.method.name + body.method.desc, List.of());
    for (int i = rules.size() - 1; i >= 0; i--) {
      apply(rules.get(i), body);
    }
    return body;
  }

  static void apply(Rule rule, Body body) {
    List<Type> operands = body.operands();
    Type result = Type.getReturnType(body.method.desc);
    Rule.Callee hook = rule.hook();
    boolean isVoid = hook.result().getSize() == 0;
    if (rule.at() == Hook.At.AFTER) {
      for (AbstractInsnNode node : body.code.toArray()) {
        if (Code.isReturn(node)) {
          body.before(node, hook.call(operands, 0, Math.min(1, result.getSize())));
          body.before(node, Code.convert(hook.result(), result));
        }
      }
      return;
    }
    InsnList code = hook.call(operands, 0, 0);
    if (rule.at() == Hook.At.OUTSIDE) {
      InsnList begin = isVoid ? Code.of(new InsnNode(ICONST_1)) : code;
      begin.add(Entry.BEGIN_OUTSIDE.call());
      body.surround(begin, Entry.END_OUTSIDE);
    } else if (rule.at() == Hook.At.INSTEAD) {
      code.add(Code.convert(hook.result(), result));
      code.add(new InsnNode(result.getOpcode(IRETURN)));
      body.code.insert(body.when(rule.test(operands, 0), code));
    } else {
      if (!isVoid) {
        int last = hook.parameters().lastIndexOf(hook.result());
        code.add(Code.convert(hook.result(), operands.get(last)));
        code.add(
            new VarInsnNode(operands.get(last).getOpcode(ISTORE), Code.offsetOf(operands, last)));
      }
      body.code.insert(code);
    }
  }
}
