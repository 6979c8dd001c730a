package dev.cascade.jvm.hook;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the system and security properties that class files read into shared static fields. It errs
 * towards too many: each dotted name near a read counts.
 */
final class PropertyScan {
  private static final Pattern READER =
      Pattern.compile(
          "java/(lang/System|security/Security|util/Properties)\\.getPropert.*|java/lang/(Boolean.getBoolean|Integer.getInteger|Long.getLong).*|sun/security/action/Get.*|.*(/VM.getSaved|/StaticProperty.get)Property.*");
  private static final Pattern KEY = Pattern.compile("[a-z]\\w+\\.[\\w.-]*");

  /** The calls through which a key is passed on at most; a guess. */
  private static final int FORWARDS_MAX = 6;

  /** The borders of packages that a chain of helpers crosses at most; more reach the whole JDK. */
  private static final int BORDERS_MAX = 1;

  /** A method, or the piece of an initializer that ends with the write of a field. */
  private static final class Part {
    final String owner;
    final List<String> keys = new ArrayList<>();
    final List<String> used = new ArrayList<>();
    boolean takesKey;

    Part(String owner) {
      this.owner = owner;
    }

    String folder() {
      return owner.substring(0, owner.lastIndexOf('/') + 1);
    }
  }

  private final Map<String, Part> parts = new LinkedHashMap<>();
  private final Map<String, List<String>> texts = new LinkedHashMap<>();
  private final Map<Part, String> roots = new LinkedHashMap<>();

  void add(byte[] file) {
    ClassNode type = new ClassNode();
    new ClassReader(file).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    type.methods.forEach(method -> add(type, method));
  }

  private void add(ClassNode type, MethodNode method) {
    boolean isInitializer = method.name.equals(Code.INITIALIZER);
    Part part = new Part(type.name);
    part.takesKey =
        method.desc.lastIndexOf("Ljava/lang/String;", method.desc.indexOf(')')) >= 0
            || method.name.equals("run");
    for (AbstractInsnNode node : method.instructions) {
      if (node instanceof FieldInsnNode write && write.getOpcode() == Opcodes.PUTSTATIC) {
        if (JdkStatics.slot(write.owner, write.name) == null) {
          roots.put(part, write.owner + "." + write.name);
          if (isInitializer && write.desc.endsWith("Ljava/lang/String;")) {
            texts.put(write.owner + "." + write.name, part.keys);
          }
        } else if (isInitializer) {
          parts.putIfAbsent(write.owner + "." + write.name, part);
        }
        part = isInitializer ? new Part(type.name) : part;
      } else {
        note(part, node);
      }
    }
    if (method.name.equals("<init>")
        && type.interfaces.stream().anyMatch(one -> one.startsWith("java/security/Privileged"))) {
      part.used.add(type.name + ".run()Ljava/lang/Object;");
    }
    if (isInitializer
        && type.fields.stream().allMatch(one -> JdkStatics.slot(type.name, one.name) == null)) {
      roots.put(part, type.name + "." + method.name);
    }
    parts.put(type.name + "." + method.name + method.desc, part);
  }

  private static void note(Part part, AbstractInsnNode node) {
    if (node instanceof MethodInsnNode call) {
      part.used.add(call.owner + "." + call.name + call.desc);
    } else if (node instanceof FieldInsnNode read && read.getOpcode() == Opcodes.GETSTATIC) {
      part.used.add(read.owner + "." + read.name);
    } else if (node instanceof LdcInsnNode constant && constant.cst instanceof String text) {
      if (KEY.matcher(text).matches()
          || (node.getNext() instanceof MethodInsnNode call
              && call.desc.startsWith("(Ljava/lang/String;)")
              && READER.matcher(call.owner + "." + call.name).matches())) {
        part.keys.add(text);
      }
    } else if (node instanceof InvokeDynamicInsnNode dynamic) {
      for (Object argument : dynamic.bsmArgs) {
        if (argument instanceof Handle lambda) {
          part.used.add(lambda.getOwner() + "." + lambda.getName() + lambda.getDesc());
        } else if (argument instanceof String recipe) {
          Stream.of(recipe.split("\1", -1)).filter(KEY.asMatchPredicate()).forEach(part.keys::add);
        }
      }
    }
  }

  /** The keys, or their constant starts, each with the fields that may depend on it. */
  Map<String, SortedSet<String>> shared() {
    Map<Part, List<String>> known = new LinkedHashMap<>();
    Map<String, SortedSet<String>> byKey = new TreeMap<>();
    roots.forEach(
        (root, field) -> {
          Map<Part, Integer> reached = new LinkedHashMap<>();
          reach(root, BORDERS_MAX, reached);
          reached.keySet().stream()
              .flatMap(part -> known.computeIfAbsent(part, this::keysReadBy).stream())
              .forEach(key -> byKey.computeIfAbsent(key, any -> new TreeSet<>()).add(field));
        });
    return byKey;
  }

  private List<String> keysReadBy(Part part) {
    List<String> keys = new ArrayList<>(part.keys);
    part.used.forEach(name -> keys.addAll(texts.getOrDefault(name, List.of())));
    return keys.isEmpty() || reads(part, FORWARDS_MAX) ? keys : List.of();
  }

  private void reach(Part part, int borders, Map<Part, Integer> reached) {
    if (borders > reached.getOrDefault(part, -1)) {
      reached.put(part, borders);
      for (Part next : usedBy(part)) {
        reach(next, next.folder().equals(part.folder()) ? borders : borders - 1, reached);
      }
    }
  }

  private List<Part> usedBy(Part part) {
    return part.used.stream().map(parts::get).filter(Objects::nonNull).toList();
  }

  private boolean reads(Part part, int forwards) {
    return part.used.stream().anyMatch(READER.asMatchPredicate())
        || (forwards > 0
            && usedBy(part).stream().anyMatch(next -> next.takesKey && reads(next, forwards - 1)));
  }
}
