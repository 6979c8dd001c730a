package dev.cascade.engine.agent;

import dev.cascade.engine.agent.CallTable.Treatment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Puts {@link Hooks} around a method's calls that match a {@link RealCall}, and links those that
 * match a {@link Redirect} through them. No branch or member is added, so frames remain valid and
 * loaded classes can be rewritten.
 */
final class CallRewriter extends MethodVisitor {
  private static final String HOOKS = Type.getInternalName(Hooks.class);
  private static final String SITE = "[Ljava/lang/Object;ILjava/lang/String;Ljava/lang/String;)";
  private static final Type OBJECT = Type.getType(Object.class);
  private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+)\\$\\d+");

  private static final String LOOKUP = "Ljava/lang/invoke/MethodHandles$Lookup;";
  private static final String LINK =
      "Ljava/lang/invoke/MethodHandle;IILjava/lang/String;Ljava/lang/String;)";
  private static final Handle BOOTSTRAP =
      new Handle(
          Opcodes.H_INVOKESTATIC,
          HOOKS,
          "link",
          "("
              + LOOKUP
              + "Ljava/lang/String;Ljava/lang/invoke/MethodType;"
              + LINK
              + "Ljava/lang/invoke/CallSite;",
          false);

  private final String caller;
  private final int freeLocal;
  private final boolean hasInvokeDynamic;

  /** The types after NEW and DUP whose constructor has yet to be called. */
  private final Deque<String> unconstructed = new ArrayDeque<>();

  private @Nullable String justCreated;

  private CallRewriter(MethodVisitor next, String caller, int freeLocal, boolean hasInvokeDynamic) {
    super(Opcodes.ASM9, next);
    this.caller = caller;
    this.freeLocal = freeLocal;
    this.hasInvokeDynamic = hasInvokeDynamic;
  }

  /** Returns a class with its hooks. */
  static byte[] rewrite(byte[] bytes) {
    ClassReader reader = ClassFiles.reader(bytes);
    Map<String, Integer> locals = locals(reader);
    String type = reader.getClassName().replace('/', '.');
    boolean hasInvokeDynamic = ClassFiles.versionOf(bytes) >= Opcodes.V1_7;
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] thrown) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, signature, thrown);
            String caller = caller(type, name);
            return RealCall.isHarmless(caller)
                ? next
                : new CallRewriter(
                    next, caller, locals.getOrDefault(name + descriptor, 0), hasInvokeDynamic);
          }
        },
        0);
    return writer.toByteArray();
  }

  /** Names a method as users allow it: a lambda counts as the method around it. */
  static String caller(String type, String method) {
    return type + "." + LAMBDA.matcher(method).replaceFirst("$1");
  }

  private static Map<String, Integer> locals(ClassReader reader) {
    Map<String, Integer> locals = new TreeMap<>();
    reader.accept(
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] thrown) {
            return new MethodVisitor(Opcodes.ASM9) {
              @Override
              public void visitMaxs(int maxStack, int maxLocals) {
                locals.put(name + descriptor, maxLocals);
              }
            };
          }
        },
        ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return locals;
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    Treatment treatment = CallTable.current().treatment(owner, name + descriptor);
    boolean isRedirected = treatment.redirect() != CallTable.NONE && !caller.endsWith(".<clinit>");
    boolean isNew = name.equals("<init>") && unconstructed.removeLastOccurrence(owner);
    justCreated = null;
    if (isRedirected && isNew) {
      link(
          treatment,
          new Handle(Opcodes.H_NEWINVOKESPECIAL, owner, name, descriptor, false),
          callName(owner, name));
      super.visitInsn(Opcodes.DUP_X2); // the answer replaces both references to the empty object
      super.visitInsn(Opcodes.POP);
      super.visitInsn(Opcodes.POP2);
    } else if (isRedirected && opcode != Opcodes.INVOKESPECIAL) {
      int tag =
          opcode == Opcodes.INVOKESTATIC
              ? Opcodes.H_INVOKESTATIC
              : isInterface ? Opcodes.H_INVOKEINTERFACE : Opcodes.H_INVOKEVIRTUAL;
      link(treatment, new Handle(tag, owner, name, descriptor, isInterface), callName(owner, name));
    } else {
      check(treatment, opcode, owner, name, descriptor, isInterface);
    }
  }

  @Override
  public void visitTypeInsn(int opcode, String named) {
    justCreated = opcode == Opcodes.NEW ? named : null;
    super.visitTypeInsn(opcode, named);
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode == Opcodes.DUP && justCreated != null) {
      unconstructed.add(justCreated);
    }
    justCreated = null;
    super.visitInsn(opcode);
  }

  private void link(Treatment treatment, Handle called, String call) {
    String own = "L" + called.getOwner() + ";";
    String descriptor =
        switch (called.getTag()) {
          case Opcodes.H_INVOKESTATIC -> called.getDesc();
          case Opcodes.H_NEWINVOKESPECIAL -> called.getDesc().replace(")V", ")" + own);
          default -> "(" + own + called.getDesc().substring(1);
        };
    if (!hasInvokeDynamic) {
      linkEachTime(treatment, called, call, descriptor);
      return;
    }
    super.visitInvokeDynamicInsn(
        "redirect",
        descriptor,
        BOOTSTRAP,
        called,
        treatment.redirect(),
        treatment.rule(),
        call,
        caller);
  }

  /** For classes from before Java 7. */
  private void linkEachTime(Treatment treatment, Handle called, String call, String descriptor) {
    List<Type> values = List.of(Type.getArgumentTypes(descriptor));
    store(values);
    super.visitMethodInsn(
        Opcodes.INVOKESTATIC, "java/lang/invoke/MethodHandles", "lookup", "()" + LOOKUP, false);
    super.visitLdcInsn(OldCall.register(called, descriptor, treatment, call, caller));
    super.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        HOOKS,
        "linkOld",
        "(" + LOOKUP + "I)Ljava/lang/invoke/MethodHandle;",
        false);
    load(values);
    super.visitMethodInsn(
        Opcodes.INVOKEVIRTUAL, "java/lang/invoke/MethodHandle", "invokeExact", descriptor, false);
  }

  private static String callName(String owner, String name) {
    return owner.substring(owner.lastIndexOf('/') + 1) + "." + name;
  }

  private void check(
      Treatment treatment,
      int opcode,
      String owner,
      String name,
      String descriptor,
      boolean isInterface) {
    List<Type> values = new ArrayList<>(List.of(Type.getArgumentTypes(descriptor)));
    if (treatment.rule() != CallTable.NONE) {
      // A receiver that is not yet constructed must stay on the stack.
      if (opcode != Opcodes.INVOKESTATIC && !name.equals("<init>")) {
        values.add(0, OBJECT);
      }
      store(values);
      pushSite(values, treatment.rule(), owner, name);
      super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "calling", "(" + SITE + "V", false);
      load(values);
    } else if (treatment.seedsReceiver()) {
      store(values);
      super.visitInsn(Opcodes.DUP);
      load(values);
    }
    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    if (treatment.seedsResult()) {
      super.visitInsn(Opcodes.DUP);
    }
    if (treatment.seedsReceiver() || treatment.seedsResult()) {
      super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "seeded", "(Ljava/lang/Object;)V", false);
    }
  }

  @Override
  public void visitInvokeDynamicInsn(
      String name, String descriptor, Handle bootstrap, Object... arguments) {
    Handle target = referredTo(bootstrap, arguments);
    Treatment treatment =
        target == null
            ? null
            : CallTable.current().treatment(target.getOwner(), target.getName() + target.getDesc());
    if (target == null || treatment == null || treatment.isNone()) {
      super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
      return;
    }
    List<Type> captured = List.of(Type.getArgumentTypes(descriptor));
    Type function = Type.getReturnType(descriptor);
    store(captured);
    load(captured);
    super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    super.visitLdcInsn(function);
    super.visitLdcInsn(target);
    super.visitIntInsn(Opcodes.SIPUSH, treatment.redirect());
    super.visitInsn(
        treatment.seedsReceiver() || treatment.seedsResult() ? Opcodes.ICONST_1 : Opcodes.ICONST_0);
    pushSite(captured, treatment.rule(), target.getOwner(), target.getName());
    String hook =
        "(Ljava/lang/Object;Ljava/lang/Class;Ljava/lang/invoke/MethodHandle;IZ"
            + SITE
            + "Ljava/lang/Object;";
    super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "referring", hook, false);
    super.visitTypeInsn(Opcodes.CHECKCAST, function.getInternalName());
  }

  /** Serializable references, which have another bootstrap method, are left alone. */
  static @Nullable Handle referredTo(Handle bootstrap, Object[] arguments) {
    return bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
            && bootstrap.getName().equals("metafactory")
        ? (Handle) arguments[1]
        : null;
  }

  /** Each value gets two slots, which fit any type. */
  private int slot(int value) {
    return freeLocal + 2 * value;
  }

  private void store(List<Type> values) {
    for (int i = values.size() - 1; i >= 0; i--) {
      super.visitVarInsn(values.get(i).getOpcode(Opcodes.ISTORE), slot(i));
    }
  }

  private void load(List<Type> values) {
    for (int i = 0; i < values.size(); i++) {
      super.visitVarInsn(values.get(i).getOpcode(Opcodes.ILOAD), slot(i));
    }
  }

  /** Rules read only objects and longs; other values are passed as null. */
  private void pushSite(List<Type> values, int rule, String owner, String name) {
    super.visitIntInsn(Opcodes.SIPUSH, values.size());
    super.visitTypeInsn(Opcodes.ANEWARRAY, OBJECT.getInternalName());
    for (int i = 0; i < values.size(); i++) {
      int sort = values.get(i).getSort();
      if (sort == Type.OBJECT || sort == Type.LONG) {
        super.visitInsn(Opcodes.DUP);
        super.visitIntInsn(Opcodes.SIPUSH, i);
        super.visitVarInsn(values.get(i).getOpcode(Opcodes.ILOAD), slot(i));
        if (sort == Type.LONG) {
          super.visitMethodInsn(
              Opcodes.INVOKESTATIC, "java/lang/Long", "valueOf", "(J)Ljava/lang/Long;", false);
        }
        super.visitInsn(Opcodes.AASTORE);
      }
    }
    super.visitIntInsn(Opcodes.SIPUSH, rule);
    super.visitLdcInsn(callName(owner, name));
    super.visitLdcInsn(caller);
  }
}
