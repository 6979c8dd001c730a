package dev.cascade.jvm.hook;

import java.util.Comparator;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the static state in class files that can change after its class is initialized. */
final class StaticsScan {
  /** Containers, counters, generators, pools and loggers. */
  private static final Pattern STATEFUL =
      Pattern.compile(
          ".*(Map|HashSet|TreeSet|SkipListSet|/Set|List|Queue|Deque|Hashtable|Vector|Properties|Atomic(Integer|Long|Boolean|Reference)|Adder|Random|Cache|Pool|Executor|ExecutorService|Timer|Thread|ThreadGroup|ClassValue|LoaderValue|Logger|StableValue);?");

  private static final Pattern IMMUTABLE_FACTORY =
      Pattern.compile("of|ofEntries|copyOf|asList|(unmodifiable|empty|singleton).*");
  private static final Pattern TABLE = Pattern.compile("Ljava/util/\\w*(Map|Set|List|Hashtable);");
  private static final Pattern QUERY =
      Pattern.compile(
          "get|getOrDefault|contains.*|size|isEmpty|iterator|stream|keySet|values|entrySet");

  private final SortedSet<Member> changing = new TreeSet<>();
  private final SortedSet<Member> tables = new TreeSet<>();
  private final SortedSet<Member> notOnlyQueried = new TreeSet<>();
  private final SortedSet<Member> written = new TreeSet<>();

  /**
   * The methods that return a field of the process, and the method that gave each field its value.
   */
  private final SortedSet<Member> getters = new TreeSet<>();

  private final Map<Member, Member> sources = new TreeMap<>();

  /** A field, a method, or under the name {@code <thread>} a thread that the initializer starts. */
  record Member(String owner, String name) implements Comparable<Member> {
    @Override
    public int compareTo(Member other) {
      return Comparator.comparing(Member::owner).thenComparing(Member::name).compare(this, other);
    }

    @Override
    public String toString() {
      return owner + " " + name;
    }
  }

  void add(byte[] file) {
    ClassNode type = new ClassNode();
    new ClassReader(file).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode node : method.instructions) {
        if (method.name.equals(Code.INITIALIZER)) {
          addOfInitializer(type, node);
        } else if (node instanceof FieldInsnNode use) {
          addUse(method, use);
          if (use.getOpcode() == Opcodes.GETSTATIC
              && method.desc.equals("()" + use.desc)
              && JdkStatics.slot(use.owner, use.name) != null) {
            getters.add(new Member(type.name, method.name + method.desc));
          }
        }
      }
    }
  }

  /** The fields whose writes would fail a run. */
  SortedSet<Member> written() {
    return written;
  }

  /** The state that changes without a write that a run could notice. */
  SortedSet<Member> unguarded() {
    SortedSet<Member> all = new TreeSet<>(tables);
    all.retainAll(notOnlyQueried);
    all.addAll(changing);
    sources.forEach(
        (field, source) -> {
          if (getters.contains(source)) {
            all.add(field);
          }
        });
    return all;
  }

  private void addUse(MethodNode method, FieldInsnNode use) {
    Member member = new Member(use.owner, use.name);
    if (SharedStatics.refuses(method, use)) {
      written.add(member);
    } else if (use.getOpcode() == Opcodes.PUTSTATIC) {
      addValue(use);
    } else if (use.getOpcode() == Opcodes.GETSTATIC
        && TABLE.matcher(use.desc).matches()
        && !isQueried(use)) {
      notOnlyQueried.add(member);
    }
  }

  /** Whether the next call of a table's type, or on the way there, only reads. */
  private static boolean isQueried(FieldInsnNode read) {
    for (AbstractInsnNode node = read;
        node != null && node.getOpcode() != Opcodes.ASTORE && !Code.isReturn(node);
        node = node.getNext()) {
      if (node instanceof MethodInsnNode call && read.desc.equals("L" + call.owner + ";")) {
        return QUERY.matcher(call.name).matches();
      }
    }
    return false;
  }

  private void addOfInitializer(ClassNode type, AbstractInsnNode node) {
    if (node instanceof FieldInsnNode write
        && write.getOpcode() == Opcodes.PUTSTATIC
        && !(type.superName.equals("java/lang/Enum") && write.desc.contains(type.name))) {
      addValue(write);
    } else if (node instanceof MethodInsnNode call
        && call.name.equals("start")
        && call.desc.equals("()V")) {
      changing.add(new Member(type.name, "<thread>"));
    } else if (node instanceof LdcInsnNode text) { // the name for a handle, or for Unsafe
      type.fields.stream()
          .filter(
              field ->
                  field.name.equals(text.cst)
                      && Code.isStatic(field.access)
                      && (field.access & Opcodes.ACC_FINAL) == 0)
          .forEach(field -> changing.add(new Member(type.name, field.name)));
    }
  }

  private void addValue(FieldInsnNode write) {
    boolean isStateful =
        STATEFUL.matcher(write.desc).matches()
            && write.getPrevious().getOpcode() != Opcodes.ACONST_NULL;
    if (write.getPrevious() instanceof MethodInsnNode source) {
      sources.put(
          new Member(write.owner, write.name), new Member(source.owner, source.name + source.desc));
      isStateful &=
          !(source.owner.startsWith("java/util/")
              && IMMUTABLE_FACTORY.matcher(source.name).matches());
      isStateful |=
          source.name.equals("availableProcessors")
              || (source.name.equals("<init>") && STATEFUL.matcher(source.owner).matches());
    } else if (write.getPrevious() instanceof FieldInsnNode source) {
      isStateful |= JdkStatics.slot(source.owner, source.name) != null;
    }
    if (isStateful) {
      (TABLE.matcher(write.desc).matches() ? tables : changing)
          .add(new Member(write.owner, write.name));
    }
  }
}
