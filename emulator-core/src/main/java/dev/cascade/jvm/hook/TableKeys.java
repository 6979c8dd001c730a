package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.GETFIELD;

import java.util.List;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Lets a hook choose the object whose hash the JDK's hash tables take for a key. */
final class TableKeys {
  private static final String HASH_MAP = "java/util/HashMap";

  private static final List<String> VIEWS = List.of(HASH_MAP + "$KeySet", HASH_MAP + "$EntrySet");

  /** These call hashCode themselves; a HashMap has a static method for it. */
  private static final List<String> OTHER_TABLES =
      List.of(
          "java/util/concurrent/ConcurrentHashMap",
          "java/util/ImmutableCollections$SetN",
          "java/util/ImmutableCollections$MapN");

  private TableKeys() {}

  /** Whether a class hashes keys for the map around it. */
  static boolean isView(String name) {
    return VIEWS.contains(name);
  }

  static void rewrite(Body body, MethodInsnNode call) {
    if (hashesKey(body, call)) {
      InsnList code = Code.of(new VarInsnNode(ALOAD, 0));
      if (isView(body.owner.name)) {
        code.add(new FieldInsnNode(GETFIELD, body.owner.name, "this$0", "L" + HASH_MAP + ";"));
      }
      code.add(Entry.KEY_TO_HASH.call());
      body.before(call, code);
    }
  }

  private static boolean hashesKey(Body body, MethodInsnNode call) {
    String caller = body.owner.name;
    return (body.method.access & ACC_STATIC) == 0
        && switch (call.name) {
          case "hash" -> caller.equals(HASH_MAP) || isView(caller);
          case "hashCode" -> OTHER_TABLES.contains(caller) && !body.method.name.equals("hashCode");
          default -> false;
        };
  }
}
