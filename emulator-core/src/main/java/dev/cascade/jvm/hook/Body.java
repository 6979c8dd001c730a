package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.F_NEW;
import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.IFEQ;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.ISTORE;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.NOP;
import static org.objectweb.asm.Opcodes.V1_5;
import static org.objectweb.asm.Opcodes.V1_7;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Edits the code of one method. It derives new stack frames from the old ones, and so loads no
 * class.
 */
final class Body {
  /** Inserted code needs a few operands, beside copies of those of one call. */
  private static final int MORE_STACK = 6;

  final ClassNode owner;
  final MethodNode method;
  final InsnList code;

  private final int locals;
  private final Set<AbstractInsnNode> labelsOfNew = new LinkedHashSet<>();
  private int spilled;
  private boolean hasBranches;

  /** The target of inserted jumps, which all lead forward. */
  private static final class Junction extends Label {
    private Object @Nullable [] locals;
    private Object[] stack = {};
  }

  Body(ClassNode owner, MethodNode method) {
    this.owner = owner;
    this.method = method;
    this.code = method.instructions;
    this.locals = method.maxLocals;
    for (AbstractInsnNode node = code.getFirst(); node != null; node = node.getNext()) {
      if (node instanceof FrameNode frame) {
        separateLabelsOfNew(frame.local);
        separateLabelsOfNew(frame.stack);
      }
    }
  }

  /** Parses a class file. One from before Java 7 loses its frames, which may be absent or wrong. */
  static ClassNode read(ClassReader reader) {
    boolean isOld = reader.readUnsignedShort(6) < V1_7;
    ClassNode type = new ClassNode();
    reader.accept(type, isOld ? ClassReader.SKIP_FRAMES : ClassReader.EXPAND_FRAMES);
    if (isOld) {
      OldClasses.raise(type);
    }
    return type;
  }

  /** A frame names an uninitialized object by the label of its NEW, so nothing may come between. */
  private void separateLabelsOfNew(List<Object> types) {
    for (int i = 0; i < types.size(); i++) {
      if (types.get(i) instanceof LabelNode label) {
        AbstractInsnNode creation = instructionAt(label);
        if (!labelsOfNew.contains(creation.getPrevious())) {
          code.insertBefore(creation, new LabelNode());
          labelsOfNew.add(creation.getPrevious());
        }
        types.set(i, creation.getPrevious());
      }
    }
  }

  static AbstractInsnNode instructionAt(LabelNode label) {
    AbstractInsnNode node = label;
    while (node.getOpcode() < 0) {
      node = node.getNext();
    }
    return node;
  }

  List<Type> operands() {
    return Code.operands(owner.name, Code.isStatic(method.access), method.desc);
  }

  /** Loads the object that a synchronized method locks. */
  AbstractInsnNode lock() {
    return Code.isStatic(method.access) ? Code.classOf(owner.name) : new VarInsnNode(ALOAD, 0);
  }

  void before(AbstractInsnNode node, InsnList inserted) {
    code.insertBefore(
        node.getOpcode() == NEW && labelsOfNew.contains(node.getPrevious())
            ? node.getPrevious()
            : node,
        inserted);
  }

  void replace(AbstractInsnNode node, InsnList inserted) {
    code.insertBefore(node, inserted);
    code.remove(node);
  }

  /** Returns code that skips other code unless a test is true. */
  InsnList when(InsnList test, InsnList then) {
    LabelNode otherwise = junction();
    test.add(new JumpInsnNode(IFEQ, otherwise));
    test.add(then);
    test.add(otherwise);
    return test;
  }

  /** Runs other code in place of an instruction if a test is true. */
  void replaceIf(AbstractInsnNode node, InsnList test, InsnList instead) {
    LabelNode end = junction();
    instead.add(new JumpInsnNode(GOTO, end));
    code.insertBefore(node, when(test, instead));
    code.insert(node, end);
  }

  /** Runs the code of another version of the method if a test is true. */
  void branchTo(InsnList test, MethodNode other) {
    code.insert(when(test, other.instructions));
    method.tryCatchBlocks.addAll(other.tryCatchBlocks);
    method.maxStack = Math.max(method.maxStack, other.maxStack);
    spilled = Math.max(spilled, other.maxLocals - locals);
  }

  private LabelNode junction() {
    hasBranches = true;
    return new LabelNode(new Junction());
  }

  /** The first of the variables that {@link #spill} fills; they last until the next junction. */
  int scratch() {
    return locals;
  }

  /** Moves a call's operands from the stack into variables. */
  InsnList spill(List<Type> operands) {
    InsnList moves = new InsnList();
    spilled = Math.max(spilled, Code.offsetOf(operands, operands.size()));
    for (int i = 0; i < operands.size(); i++) {
      moves.insert(
          new VarInsnNode(operands.get(i).getOpcode(ISTORE), locals + Code.offsetOf(operands, i)));
    }
    return moves;
  }

  /** Copies them, and leaves the stack as it is. */
  InsnList copy(List<Type> operands) {
    InsnList moves = spill(operands);
    for (int i = 0; i < operands.size(); i++) {
      moves.add(
          new VarInsnNode(operands.get(i).getOpcode(ILOAD), locals + Code.offsetOf(operands, i)));
    }
    return moves;
  }

  /** Puts code first, and a hook at each return and uncaught exception. */
  void surround(InsnList first, Entry last) {
    LabelNode start = new LabelNode();
    LabelNode end = new LabelNode();
    for (AbstractInsnNode node : code.toArray()) {
      if (Code.isReturn(node)) {
        code.insertBefore(node, last.call());
      }
    }
    code.insert(start);
    code.insert(first);
    code.add(end);
    if (owner.version != V1_5) {
      code.add(new FrameNode(F_NEW, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"}));
    }
    code.add(Code.of(last.call(), new InsnNode(ATHROW)));
    method.tryCatchBlocks.add(new TryCatchBlockNode(start, end, end, null));
  }

  /** Writes a class with these bodies in place of its methods. */
  static byte[] write(ClassReader original, ClassNode type, List<Body> bodies) {
    ClassWriter writer = OldClasses.writerFor(original);
    type.methods.clear();
    type.accept(writer);
    for (Body body : bodies) {
      body.writeTo(writer);
    }
    return writer.toByteArray();
  }

  void writeTo(ClassWriter writer) {
    method.maxLocals = locals + spilled;
    method.maxStack +=
        MORE_STACK + 2 * (spilled + (Type.getArgumentsAndReturnSizes(method.desc) >> 2));
    MethodVisitor out =
        writer.visitMethod(
            method.access,
            method.name,
            method.desc,
            method.signature,
            method.exceptions.toArray(new String[0]));
    method.accept(hasBranches && owner.version != V1_5 ? new Framing(out) : out);
  }

  /** Gives each junction the frame of the jump that leads to it. */
  private final class Framing extends AnalyzerAdapter {
    Framing(MethodVisitor out) {
      super(ASM9, Body.this.owner.name, method.access, method.name, method.desc, out);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
      // The JVM keeps no frames of the classes that it does not verify.
      if (label instanceof Junction junction && this.locals != null) {
        junction.locals = compact(this.locals, Math.min(this.locals.size(), scratch()));
        junction.stack = compact(stack, stack.size() - (opcode == GOTO ? 0 : 1));
      }
      super.visitJumpInsn(opcode, label);
    }

    @Override
    public void visitLabel(Label label) {
      super.visitLabel(label);
      if (label instanceof Junction at && at.locals != null) {
        visitFrame(F_NEW, at.locals.length, at.locals, at.stack.length, at.stack);
        visitInsn(NOP); // another frame may follow
      }
    }

    /** In a frame, a long or a double is one entry and not two. */
    private static Object[] compact(List<Object> slots, int count) {
      List<Object> types = new ArrayList<>();
      int at = 0;
      while (at < count) {
        Object type = slots.get(at);
        types.add(type);
        at += Opcodes.LONG.equals(type) || Opcodes.DOUBLE.equals(type) ? 2 : 1;
      }
      return types.toArray();
    }
  }
}
