package dev.cascade.models.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.jspecify.annotations.Nullable;

/**
 * Puts {@link Hooks} around a method's calls that match a {@link RealCall}. The calls stay, and no
 * branch or member is added, so frames remain valid and loaded classes can be rewritten.
 */
final class CallRewriter extends MethodVisitor {
  private static final int METHOD_REF = 10; // constant pool tags, JVMS §4.4
  private static final int INTERFACE_METHOD_REF = 11;
  private static final int NO_RULE = -1;

  private static final String HOOKS = Type.getInternalName(Hooks.class);
  private static final String SITE = "[Ljava/lang/Object;ILjava/lang/String;Ljava/lang/String;)";
  private static final Type OBJECT = Type.getType(Object.class);
  private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+)\\$\\d+");

  /** By called method; bounded by the methods of the JDK and of Failsafe. */
  private static final Map<String, Treatment> TREATMENTS = new ConcurrentHashMap<>();

  private record Treatment(int rule, boolean seedsReceiver, boolean seedsResult) {
    static final Treatment NONE = new Treatment(NO_RULE, false, false);
  }

  private final String caller;
  private final int freeLocal;

  private CallRewriter(MethodVisitor next, String caller, int freeLocal) {
    super(Opcodes.ASM9, next);
    this.caller = caller;
    this.freeLocal = freeLocal;
  }

  /** Whether a class refers to any method that needs a hook. */
  static boolean concerns(byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    char[] buffer = new char[reader.getMaxStringLength()];
    for (int i = 1; i < reader.getItemCount(); i++) {
      int at = reader.getItem(i);
      int tag = at == 0 ? 0 : reader.readByte(at - 1);
      if (tag == METHOD_REF || tag == INTERFACE_METHOD_REF) {
        int method = reader.getItem(reader.readUnsignedShort(at + 2));
        Treatment treatment =
            treatment(
                reader.readClass(at, buffer),
                reader.readUTF8(method, buffer),
                reader.readUTF8(method + 2, buffer));
        if (!treatment.equals(Treatment.NONE)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns a class with its hooks. */
  static byte[] rewrite(byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    Map<String, Integer> locals = locals(reader);
    String type = reader.getClassName().replace('/', '.');
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] thrown) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, signature, thrown);
            String caller = type + "." + LAMBDA.matcher(name).replaceFirst("$1");
            return RealCall.isHarmless(caller)
                ? next
                : new CallRewriter(next, caller, locals.getOrDefault(name + descriptor, 0));
          }
        },
        0);
    return writer.toByteArray();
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

  private static Treatment treatment(String owner, String name, String descriptor) {
    if (!owner.startsWith("java") && !owner.startsWith("dev/failsafe/")) {
      return Treatment.NONE;
    }
    return TREATMENTS.computeIfAbsent(
        owner + "." + name + descriptor,
        call -> {
          int rule = NO_RULE;
          for (int i = 0; i < RealCall.ALL.size() && rule == NO_RULE; i++) {
            RealCall one = RealCall.ALL.get(i);
            if (one.owner().matcher(owner.replace('/', '.')).matches()
                && one.method().matcher(name + descriptor).lookingAt()) {
              rule = i;
            }
          }
          return new Treatment(
              rule,
              RealCall.SEEDS_RECEIVER.matcher(call).matches(),
              RealCall.SEEDS_RESULT.matcher(call).matches());
        });
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    Treatment treatment = treatment(owner, name, descriptor);
    List<Type> values = new ArrayList<>(List.of(Type.getArgumentTypes(descriptor)));
    if (treatment.rule() != NO_RULE) {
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
    int rule =
        target == null
            ? NO_RULE
            : treatment(target.getOwner(), target.getName(), target.getDesc()).rule();
    if (target == null || rule == NO_RULE) {
      super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
      return;
    }
    List<Type> captured = List.of(Type.getArgumentTypes(descriptor));
    Type function = Type.getReturnType(descriptor);
    store(captured);
    load(captured);
    super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    super.visitLdcInsn(function);
    pushSite(captured, rule, target.getOwner(), target.getName());
    String hook = "(Ljava/lang/Object;Ljava/lang/Class;" + SITE + "Ljava/lang/Object;";
    super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "referring", hook, false);
    super.visitTypeInsn(Opcodes.CHECKCAST, function.getInternalName());
  }

  /** Serializable references, which have another bootstrap method, are left alone. */
  private static @Nullable Handle referredTo(Handle bootstrap, Object[] arguments) {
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
    super.visitLdcInsn(owner.substring(owner.lastIndexOf('/') + 1) + "." + name);
    super.visitLdcInsn(caller);
  }
}
