package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ACC_BRIDGE;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;

import dev.cascade.engine.agent.ClassFiles;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Applies {@link Hook}s to the classes of a library, which then call them directly and on each
 * thread. It adds no member and needs no hook in the JDK. An {@code INSTEAD} must have a {@code
 * when}.
 */
public final class LibraryHooks {
  private record Target(String owner, String prefix, Rule rule) {
    boolean fits(MethodNode method) {
      return method.instructions.size() > 0
          && !isBridgeToOwn(method)
          && (method.name + method.desc).startsWith(prefix)
          && rule.fits(
              Code.operands(owner, Code.isStatic(method.access), method.desc),
              Type.getReturnType(method.desc));
    }

    /** Scala 3 also marks the only method that leads to the code of a trait as a bridge. */
    private boolean isBridgeToOwn(MethodNode method) {
      if ((method.access & ACC_BRIDGE) != 0) {
        for (AbstractInsnNode node : method.instructions) {
          if (node instanceof MethodInsnNode call
              && call.owner.equals(owner)
              && call.name.equals(method.name)) {
            return true;
          }
        }
      }
      return false;
    }
  }

  private final Map<String, List<Target>> bodies = new TreeMap<>();
  private final Map<String, List<Target>> calls = new TreeMap<>();

  /** Reads the annotations of these classes. */
  public LibraryHooks(List<Class<?>> classes) {
    classes.stream()
        .flatMap(type -> Stream.of(type.getMethods()))
        .filter(method -> method.isAnnotationPresent(Hook.class))
        .sorted(Comparator.comparing(Method::toString))
        .forEach(this::add);
  }

  private void add(Method method) {
    Hook hook = method.getAnnotation(Hook.class);
    Rule rule =
        new Rule(
            hook.at(),
            callee(method),
            hook.at() == Hook.At.INSTEAD ? callee(HookTable.guardOf(method, hook)) : null);
    for (String target : hook.of()) {
      String[] parts = target.split("\\.", 2);
      (hook.at() == Hook.At.RECEIVER ? calls : bodies)
          .computeIfAbsent(parts[0], any -> new ArrayList<>())
          .add(new Target(parts[0], parts[1].contains("(") ? parts[1] : parts[1] + "(", rule));
    }
  }

  private static Rule.Callee callee(Method method) {
    return new Rule.Callee(
        method.getName(), Type.getMethodDescriptor(method), method, Rule.Otherwise.UNBRIDGED);
  }

  /**
   * Returns the targets that their class lacks. An absent class belongs to an optional module.
   *
   * @param files finds a class by its name with slashes
   */
  public List<String> unmatched(Function<String, byte @Nullable []> files) {
    List<String> missing = new ArrayList<>();
    bodies.forEach(
        (owner, targets) -> {
          byte[] file = files.apply(owner);
          if (file != null) {
            ClassNode type = Body.read(new ClassReader(file));
            targets.stream()
                .filter(target -> type.methods.stream().noneMatch(target::fits))
                .forEach(
                    target ->
                        missing.add(
                            owner + "." + target.prefix.substring(0, target.prefix.indexOf('('))));
          }
        });
    return missing;
  }

  /** Returns the same array for a class that needs no hook. */
  public byte[] rewrite(byte[] file) {
    ClassReader reader = ClassFiles.reader(file);
    List<Target> targets = bodies.getOrDefault(reader.getClassName(), List.of());
    if (targets.isEmpty() && !mayCall(file)) {
      return file;
    }
    ClassNode type = Body.read(reader);
    List<Body> all = new ArrayList<>();
    for (MethodNode method : type.methods) {
      Body body = new Body(type, method);
      for (AbstractInsnNode node : body.code.toArray()) {
        if (node instanceof MethodInsnNode call && call.getOpcode() == INVOKEINTERFACE) {
          replaceReceiver(body, call);
        }
      }
      for (Target target : targets) {
        if (target.fits(method)) {
          JdkRewriter.apply(target.rule, body);
        }
      }
      all.add(body);
    }
    return Body.write(reader, type, all);
  }

  private boolean mayCall(byte[] file) {
    for (String owner : calls.keySet()) {
      if (new String(file, StandardCharsets.ISO_8859_1).contains(owner)) {
        return true;
      }
    }
    return false;
  }

  private void replaceReceiver(Body body, MethodInsnNode call) {
    for (Target target : calls.getOrDefault(call.owner, List.of())) {
      if ((call.name + call.desc).startsWith(target.prefix)) {
        List<Type> arguments = List.of(Type.getArgumentTypes(call.desc));
        InsnList code = body.spill(arguments);
        code.add(Code.of(target.rule.hook().call(), new TypeInsnNode(CHECKCAST, call.owner)));
        for (int i = 0; i < arguments.size(); i++) {
          code.add(
              new VarInsnNode(
                  arguments.get(i).getOpcode(ILOAD), body.scratch() + Code.offsetOf(arguments, i)));
        }
        body.before(call, code);
      }
    }
  }
}
