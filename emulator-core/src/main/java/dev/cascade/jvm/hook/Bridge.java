package dev.cascade.jvm.hook;

import static dev.cascade.jvm.hook.Internals.UNSAFE;
import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.F_SAME;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.IFNE;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;

import java.lang.invoke.MethodHandles;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/**
 * Generates the one class that is added to the JDK. Each class loader and module sees {@code
 * java.lang}, and a plain call needs no linking (ADR 16). It forwards to a subclass beside the
 * hooks.
 */
public final class Bridge {
  static final String NAME = "java/lang/CascadeHooks";

  private static final String FIELD = "target";
  private static final String TYPE = "L" + NAME + ";";

  private Bridge() {}

  /** Defines both classes; once in a JVM. */
  public static void define(HookTable table) throws ReflectiveOperationException {
    ClassWriter bridge = Code.newClass(ACC_ABSTRACT, NAME, Code.OBJECT);
    ClassWriter target =
        Code.newClass(ACC_FINAL, Type.getInternalName(Bridge.class) + "$Target", NAME);
    bridge
        .visitField(ACC_PRIVATE | ACC_STATIC, FIELD, TYPE, null, null)
        .visitAnnotation("Ljdk/internal/vm/annotation/Stable;", true);
    for (Rule.Callee callee : table.callees()) {
      String virtual = "$" + callee.name();
      bridge.visitMethod(ACC_PUBLIC | ACC_ABSTRACT, virtual, callee.descriptor(), null, null);
      GeneratorAdapter code =
          Code.newMethod(bridge, ACC_STATIC, callee.name(), callee.descriptor());
      code.visitAnnotation("Ljdk/internal/vm/annotation/Hidden;", true);
      if (callee.otherwise() != Rule.Otherwise.FORWARDED) {
        answerRealThread(code, callee);
      }
      code.visitFieldInsn(GETSTATIC, NAME, FIELD, TYPE);
      Code.forward(code, INVOKEVIRTUAL, NAME, virtual, callee.descriptor());
      Code.forward(
          Code.newMethod(target, 0, virtual, callee.descriptor()),
          INVOKESTATIC,
          Type.getInternalName(callee.method().getDeclaringClass()),
          callee.method().getName(),
          callee.descriptor());
    }
    byte[] file = bridge.toByteArray();
    Class<?> defined = UNSAFE.defineClass(NAME, file, 0, file.length, null, null);
    Object instance =
        MethodHandles.lookup().defineClass(target.toByteArray()).getConstructor().newInstance();
    Internals.call(Internals.LOOKUP.findStaticSetter(defined, FIELD, defined), instance);

    // All other hooks may load classes, which calls these three.
    defined.getMethod(Entry.IS_EMULATED.call().name).invoke(null);
    defined.getMethod(Entry.BEGIN_OUTSIDE.call().name, boolean.class).invoke(null, true);
    defined.getMethod(Entry.END_OUTSIDE.call().name).invoke(null);
  }

  private static void answerRealThread(GeneratorAdapter code, Rule.Callee callee) {
    Label emulated = new Label();
    Entry.IS_EMULATED.call().accept(code);
    code.visitJumpInsn(IFNE, emulated);
    if (callee.result().getSize() > 0) {
      switch (callee.otherwise()) {
        case FIRST_ARGUMENT -> code.loadArg(0);
        case LAST_ARGUMENT -> code.loadArg(callee.parameters().lastIndexOf(callee.result()));
        default -> code.push(false);
      }
    }
    code.returnValue();
    code.visitLabel(emulated);
    code.getDelegate().visitFrame(F_SAME, 0, null, 0, null);
  }
}
