package dev.cascade.jvm.hook;

import static dev.cascade.jvm.hook.Internals.UNSAFE;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_NATIVE;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.NOP;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.PUTSTATIC;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The static fields of the JDK that belong to the process; see process-statics.txt. Their first
 * values come from a copy of the JDK's own initializer.
 */
public final class JdkStatics {
  private static final List<StaticLayout> LAYOUTS = new ArrayList<>();
  private static final Map<String, StaticLayout> BY_NAME = new LinkedHashMap<>();
  private static final Set<String> INHERITABLE = new LinkedHashSet<>();

  static {
    FieldList.read("process-statics.txt").forEach(JdkStatics::add);
  }

  private JdkStatics() {}

  private static void add(String name, List<String> words) {
    ClassNode type = JdkClasses.outline(name);
    if (type != null) {
      List<FieldNode> fields =
          type.fields.stream()
              .filter(
                  field ->
                      StaticLayout.isVariable(field)
                          && (field.access & ACC_SYNTHETIC) == 0
                          && (words.contains("*") || words.contains(field.name)))
              .toList();
      StaticLayout layout =
          new StaticLayout(
              LAYOUTS.size(),
              name,
              fields,
              List.of(),
              () -> words.contains("=") ? null : copyInitializer(name));
      fields.stream()
          .filter(
              field -> (field.access & Opcodes.ACC_PRIVATE) == 0 && (type.access & ACC_FINAL) == 0)
          .forEach(field -> INHERITABLE.add(field.name));
      LAYOUTS.add(layout);
      BY_NAME.put(name, layout);
    }
  }

  /** All of them, by their ids. */
  public static List<StaticLayout> layouts() {
    return LAYOUTS;
  }

  /** Returns null for a field that all processes share. */
  public static @Nullable Integer slot(String owner, String field) {
    StaticLayout layout =
        BY_NAME.get(INHERITABLE.contains(field) ? JdkClasses.declaringField(owner, field) : owner);
    return layout == null ? null : layout.slot(field);
  }

  /** Puts the initializer into a hidden nestmate, since a loaded class can get no new method. */
  private static @Nullable MethodHandle copyInitializer(String name) {
    Class<?> real = Internals.type(name);
    UNSAFE.ensureClassInitialized(real);
    ClassNode type = Body.read(new ClassReader(Objects.requireNonNull(JdkClasses.file(name))));
    MethodNode method =
        type.methods.stream()
            .filter(one -> one.name.equals(Code.INITIALIZER))
            .findFirst()
            .orElse(null);
    if (method == null || !dropSharedEffects(name, method.instructions)) {
      return null;
    }
    method.name = StaticLayout.INITIALIZER;
    ClassWriter copy = Code.newClass(ACC_FINAL, name + "$Process", Code.OBJECT);
    JdkRewriter.installed().rewrite(type, method).writeTo(copy);
    try {
      MethodHandles.Lookup inside =
          (MethodHandles.Lookup)
              Internals.call(
                  Internals.method("java/lang/invoke/MethodHandles$Lookup", "<init>", Class.class),
                  real);
      MethodHandles.Lookup hidden =
          inside.defineHiddenClass(
              copy.toByteArray(), true, MethodHandles.Lookup.ClassOption.NESTMATE);
      return hidden.findStatic(
          hidden.lookupClass(), method.name, MethodType.methodType(void.class));
    } catch (ReflectiveOperationException unfit) {
      throw new LinkageError("The initializer of %s cannot be repeated.".formatted(name), unfit);
    }
  }

  /** Returns false if it sets no field of the process. */
  private static boolean dropSharedEffects(String name, InsnList code) {
    boolean isNeeded = false;
    for (AbstractInsnNode node : code.toArray()) {
      if (node instanceof FieldInsnNode field && field.getOpcode() == PUTSTATIC) {
        if (slot(field.owner, field.name) == null) {
          code.set(node, Code.pop(Type.getType(field.desc)));
        } else {
          isNeeded = true;
        }
      } else if (node instanceof MethodInsnNode call
          && call.owner.equals("jdk/internal/access/SharedSecrets")
          && call.name.startsWith("set")) {
        code.set(node, new InsnNode(POP));
      } else if (node instanceof MethodInsnNode call
          && call.owner.equals("java/lang/invoke/MethodHandles")
          && call.name.equals("lookup")) {
        String lookup = Type.getDescriptor(MethodHandles.Lookup.class);
        code.insertBefore(call, Code.classOf(name));
        code.insert(
            call,
            new MethodInsnNode(
                INVOKESTATIC,
                call.owner,
                "privateLookupIn",
                "(Ljava/lang/Class;" + lookup + ")" + lookup,
                false));
      } else if (node instanceof MethodInsnNode call && call.name.equals("doPrivileged")) {
        isNeeded = true;
      } else if (node instanceof MethodInsnNode call
          && call.getOpcode() == INVOKESTATIC
          && call.owner.equals(name)
          && call.desc.equals("()V")) {
        if (isNative(call)) {
          code.set(node, new InsnNode(NOP)); // such as initIDs
        } else {
          isNeeded = true;
        }
      }
    }
    return isNeeded;
  }

  private static boolean isNative(MethodInsnNode call) {
    return Objects.requireNonNull(JdkClasses.outline(call.owner)).methods.stream()
        .anyMatch(
            one ->
                one.name.equals(call.name)
                    && one.desc.equals(call.desc)
                    && (one.access & ACC_NATIVE) != 0);
  }
}
