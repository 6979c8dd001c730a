package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Rewrites the calls of native methods, in the JDK and in programs. */
final class Calls {
  private static final List<String> HASHED_BY_VALUE =
      List.of("java/lang/String", "java/lang/Integer", "java/lang/Long");

  private Calls() {}

  /** Returns the hook that precedes a call which may take an identity hash; else null. */
  static @Nullable Entry stampFor(String owner, String name, String descriptor) {
    if (name.equals("hashCode") && descriptor.equals("()I") && !HASHED_BY_VALUE.contains(owner)) {
      return Entry.STAMP;
    }
    return name.equals("identityHashCode") && owner.equals("java/lang/System")
        ? Entry.STAMP_IDENTITY
        : null;
  }

  /**
   * Applies the hooks to one call.
   *
   * @param isInJdk whether real threads may make it
   */
  static void rewrite(HookTable table, Body body, MethodInsnNode call, boolean isInJdk) {
    boolean isStatic = call.getOpcode() == INVOKESTATIC;
    Entry stamp = stampFor(call.owner, call.name, call.desc);
    if (stamp != null && isStatic == (stamp == Entry.STAMP_IDENTITY)) {
      body.before(call, Code.of(new InsnNode(DUP), stamp.call()));
    }
    HookTable.Native target = table.target(call.owner, call.name, call.desc, isStatic);
    if (target == null) {
      return;
    }
    if (target.rules().isEmpty() && JdkClasses.hasPackageOf(call.owner)) {
      body.before(
          call,
          Code.of(new LdcInsnNode(target.owner() + "." + call.name), Entry.REFUSE_NATIVE.call()));
    }
    List<Type> operands = Code.operands(call.owner, isStatic, call.desc);
    boolean isVirtual = !isStatic && call.getOpcode() != INVOKESPECIAL;
    boolean isUnsure =
        target.isInherited()
            && !target.owner().equals(Code.OBJECT)
            && (!JdkClasses.hasPackageOf(call.owner)
                || (isVirtual && (target.method().access & ACC_FINAL) == 0));
    for (Rule rule : target.rules()) {
      InsnList instead = body.spill(operands);
      instead.add(rule.hook().call(operands, body.scratch(), 0));
      instead.add(Code.convert(rule.hook().result(), Type.getReturnType(call.desc)));
      if (!isInJdk && !isUnsure && rule.guard() == null) {
        body.replace(call, instead);
        return;
      }
      InsnList test = rule.guard() == null ? Code.of() : body.copy(operands);
      test.add(rule.test(operands, body.scratch()));
      if (isUnsure) {
        test = ifInherited(body, call, target, test);
      }
      body.replaceIf(call, test, instead);
    }
  }

  /** A program's class may inherit the method, or have one of its own with that name. */
  private static InsnList ifInherited(
      Body body, MethodInsnNode call, HookTable.Native target, InsnList test) {
    boolean isVirtual = call.getOpcode() != INVOKESTATIC && call.getOpcode() != INVOKESPECIAL;
    InsnList inherits =
        isVirtual ? body.copy(Code.operands(call.owner, false, call.desc)) : Code.of();
    inherits.add(isVirtual ? new VarInsnNode(ALOAD, body.scratch()) : Code.classOf(call.owner));
    inherits.add(Code.of(new LdcInsnNode(target.fullName()), Entry.INHERITS.call()));
    InsnNode no = new InsnNode(ICONST_0);
    body.code.insertBefore(call, no);
    body.replaceIf(no, inherits, test);
    return Code.of();
  }
}
