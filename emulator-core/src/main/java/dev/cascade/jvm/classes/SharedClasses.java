package dev.cascade.jvm.classes;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;

import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.hook.JdkStatics;
import dev.cascade.jvm.hook.ProgramRewriter;
import dev.cascade.jvm.hook.StaticLayout;
import dev.cascade.jvm.process.GuestJvm;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/**
 * The classes of a class path that are loaded once, and whose static fields move into each process.
 */
final class SharedClasses implements ProgramRewriter.Sharing {
  final ProgramLoader loader;
  final GeneratedClasses generated = new GeneratedClasses(this);

  /** Numbers the call sites that each process links. */
  final AtomicInteger callSites = new AtomicInteger();

  private final Map<String, Outline> outlines = new ConcurrentHashMap<>();
  private final List<StaticLayout> layouts = new ArrayList<>(JdkStatics.layouts());

  /**
   * The part of a class that the rewriting of others needs.
   *
   * @param above its interfaces, and then its superclass
   * @param inherited the layouts that are initialized before that of a class below it
   */
  private record Outline(
      boolean isPublic,
      boolean hasInitializer,
      List<String> above,
      List<String> fields,
      @Nullable StaticLayout layout,
      List<StaticLayout> inherited) {}

  SharedClasses(Function<SharedClasses, ProgramLoader> loader) {

    this.loader = loader.apply(this);
  }

  /** Returns null unless processes share a class. */
  static @Nullable SharedClasses of(Class<?> type) {
    return type.getClassLoader() instanceof ProgramLoader loader ? loader.shared : null;
  }

  /** Returns null unless a shared class has static state. */
  static @Nullable StaticLayout layoutOf(Class<?> type) {
    SharedClasses shared = of(type);
    Outline known = shared == null ? null : shared.outlines.get(Type.getInternalName(type));
    return known == null ? null : known.layout();
  }

  /** Ends a run whose program needs fresh loaders; a search then repeats it with those. */
  static Error refuse(String deed) {
    throw GuestJvm.current()
        .refuse(
            "The program %s, which shared classes cannot emulate. Maybe classes: fresh?"
                .formatted(deed));
  }

  synchronized StaticLayout byId(int id) {
    return layouts.get(id);
  }

  private @Nullable Outline outline(String name) {
    Outline known = outlines.get(name);
    ClassPath.ClassFile file =
        known != null || JdkClasses.hasPackageOf(name) || loader.isApi(name)
            ? null
            : loader.find(name);
    if (file != null) {
      add(name, file.bytes);
    }
    return file == null ? known : outlines.get(name);
  }

  /** Numbers the fields of a class, unless that is done. */
  synchronized void add(String name, byte[] file) {
    if (outlines.containsKey(name)) {
      return;
    }
    ClassNode type = new ClassNode();
    new ClassReader(file).accept(type, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
    StaticLayout.assignFirstValues(type);
    boolean isInterface = (type.access & ACC_INTERFACE) != 0;
    List<StaticLayout> parents =
        Stream.concat(Stream.of(type.superName), type.interfaces.stream())
            .flatMap(above -> Stream.ofNullable(outline(above)))
            .flatMap(above -> above.inherited().stream())
            .toList();
    List<FieldNode> fields = type.fields.stream().filter(StaticLayout::isVariable).toList();
    boolean hasInitializer =
        type.methods.stream().anyMatch(method -> method.name.equals("<clinit>"));
    StaticLayout layout = null;
    List<StaticLayout> inherited = new ArrayList<>(isInterface ? parents : List.of());
    if (hasInitializer || !fields.isEmpty() || !(isInterface || parents.isEmpty())) {
      layout =
          new StaticLayout(
              layouts.size(),
              name,
              fields,
              isInterface ? List.of() : parents,
              () -> hasInitializer ? initializerOf(name) : null);
      layouts.add(layout);
      if (!isInterface
          || type.methods.stream()
              .anyMatch(method -> (method.access & (ACC_ABSTRACT | ACC_STATIC)) == 0)) {
        inherited.add(layout);
      }
    }
    outlines.put(
        name,
        new Outline(
            (type.access & ACC_PUBLIC) != 0,
            hasInitializer,
            Stream.concat(type.interfaces.stream(), Stream.of(type.superName)).toList(),
            type.fields.stream().map(field -> field.name).toList(),
            layout,
            inherited));
  }

  private MethodHandle initializerOf(String name) {
    try {
      Class<?> type = Class.forName(name.replace('/', '.'), true, loader);
      return Internals.LOOKUP.findStatic(
          type, StaticLayout.INITIALIZER, MethodType.methodType(void.class));
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError(name, missing);
    }
  }

  @Override
  public @Nullable StaticLayout layout(String type) {
    Outline outline = outline(type);
    return outline == null ? null : outline.layout();
  }

  @Override
  public boolean hasInitializer(String type) {
    Outline outline = outline(type);
    return outline != null && outline.hasInitializer();
  }

  @Override
  public @Nullable Integer slot(String owner, String field) {
    Outline declaring = declaring(owner, field);
    return declaring == null || declaring.layout() == null ? null : declaring.layout().slot(field);
  }

  /** Looks in the order of JVMS 5.4.3.2. */
  private @Nullable Outline declaring(String owner, String field) {
    Outline outline = outline(owner);
    if (outline == null || outline.fields().contains(field)) {
      return outline;
    }
    for (String above : outline.above()) {
      Outline found = declaring(above, field);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  @Override
  public String accessible(String type, String from) {
    Outline outline =
        JdkClasses.packageOf(type).equals(JdkClasses.packageOf(from)) ? null : outline(type);
    return outline == null || outline.isPublic()
        ? type
        : accessible(outline.above().get(outline.above().size() - 1), from);
  }

  @Override
  public @Nullable String superclassOf(String type) {
    Outline outline = outline(type);
    if (outline != null) {
      return outline.above().get(outline.above().size() - 1);
    }
    try {
      Class<?> known = Class.forName(type.replace('/', '.'), false, getClass().getClassLoader());
      Class<?> above = known.isInterface() ? Object.class : known.getSuperclass();
      return above == null ? null : Type.getInternalName(above);
    } catch (ClassNotFoundException missing) {
      return Type.getInternalName(Object.class);
    }
  }
}
