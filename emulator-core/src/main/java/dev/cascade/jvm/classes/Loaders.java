package dev.cascade.jvm.classes;

import dev.cascade.engine.Watchdog;
import dev.cascade.jvm.hook.CostedMethods;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.hook.JdkStatics;
import dev.cascade.jvm.hook.ProgramRewriter;
import dev.cascade.jvm.hook.StallPoints;
import dev.cascade.jvm.hook.StaticLayout;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Outside;
import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/** The class loaders of one process. */
public final class Loaders {
  private static final MethodHandle OPEN =
      Internals.method("java/lang/Module", "implAddOpens", String.class, Module.class);

  /** The classes that it has defined in a shared loader, by the names that it gave them. */
  final Map<String, Class<?>> generated = new LinkedHashMap<>();

  /** The constants of shared enums, by the name of their class. */
  final Map<String, Object[]> constants = new LinkedHashMap<>();

  /** The call sites of shared classes that it has linked, by their numbers. */
  final Map<Integer, CallSite> callSites = new LinkedHashMap<>();

  private final ProgramLoader system;
  private final List<String> opens;

  /** The loaders that the program has made. */
  private final List<ClassLoader> own = new ArrayList<>();

  /**
   * Creates or finds the system class loader.
   *
   * @param api the class of Cascade that drivers call
   * @param opens as in a {@code Launch}
   * @param costed the names of the methods that have a cost
   * @param mayStall whether its classes get the points at which a stall holds a thread
   */
  public Loaders(
      ClassPath path,
      boolean isShared,
      Class<?> api,
      List<String> opens,
      List<String> costed,
      boolean mayStall,
      @Nullable Adapter adapter) {
    this.system =
        isShared
            ? path.shared(
                    List.of(opens, costed, mayStall, Optional.ofNullable(adapter)),
                    shared -> new ProgramLoader(path, shared, api, costed, mayStall, adapter))
                .loader
            : new ProgramLoader(path, null, api, costed, mayStall, adapter);
    this.opens = opens;
    open(system);
  }

  public ClassLoader system() {
    return system;
  }

  /** Returns the class whose main method starts a program. */
  public String starterOf(String mainClass) {
    return system.adapter == null ? mainClass : system.adapter.starter;
  }

  public boolean areShared() {
    return system.shared != null;
  }

  public ClassPath path() {
    return system.path;
  }

  /** Finds the static fields of a class of the JDK, or of a shared one. */
  public StaticLayout layout(int id) {
    return system.shared == null ? JdkStatics.layouts().get(id) : system.shared.byId(id);
  }

  void add(ClassLoader loader) {
    own.add(loader);
    open(loader);
  }

  private void open(ClassLoader loader) {
    for (String opened : opens) {
      String[] parts = opened.split("/", 2);
      Outside.run(
          () ->
              ModuleLayer.boot()
                  .findModule(parts[0])
                  .filter(module -> module.getPackages().contains(parts[1]))
                  .ifPresent(
                      module -> Internals.call(OPEN, module, parts[1], loader.getUnnamedModule())));
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean hasMade(ClassLoader loader) {
    for (int i = own.size() - 1; i >= 0; i--) {
      if (own.get(i) == loader) {
        return true;
      }
    }
    return false;
  }

  /** The name of a class, or for a lambda that of the class whose code has made it. */
  public static String sourceNameOf(Class<?> type) {
    int generated = type.getName().indexOf("$$Lambda");
    return generated < 0 ? type.getName() : type.getName().substring(0, generated);
  }

  /** Rewrites a class that is being defined; returns null if it is no program's. */
  public static byte @Nullable [] rewrite(ClassLoader loader, byte[] file) {
    GuestThread thread = GuestThread.carried();
    if (!(loader instanceof ProgramLoader)
        && (thread == null || !thread.jvm().part(Loaders.class).hasMade(loader))) {
      return null;
    }
    ClassReader header = new ClassReader(file);
    String name = header.getClassName();
    if (JdkClasses.hasPackageOf(name) || "java/lang/reflect/Proxy".equals(header.getSuperName())) {
      return null;
    }
    if (thread != null) {
      Watchdog.noteProgress(thread.jvm().env()); // the start of a large program is one turn
    }
    if (!(loader instanceof ProgramLoader program)) {
      return rewriteOwn(file);
    }
    ClassPath.ClassFile stored = program.find(name);
    boolean isInspected = stored != null && stored.mayHoldInvocation();
    StallPoints points =
        program.adapter != null && program.adapter.isInside(name) ? null : program.points;
    byte[] original = stored == null ? null : program.bytesOf(name, stored);
    if (program.shared != null) {
      // Other classes may have needed its outline before an agent added fields.
      program.shared.add(name, original == null ? file : original);
      return ProgramRewriter.rewrite(
          file, original, program.shared, true, program.costed, isInspected, points);
    } else if (CostedMethods.areIn(name, program.costed)) { // the cache serves all programs
      return ProgramRewriter.rewrite(
          file, original, null, false, program.costed, isInspected, points);
    }
    return stored == null ? rewriteOwn(file) : stored.rewrite(file, original, points);
  }

  /** Rewrites a class that only the calling process has. */
  static byte[] rewriteOwn(byte[] file) {
    Loaders loaders = GuestJvm.current().part(Loaders.class);
    ProgramLoader system = loaders.system;
    return ProgramRewriter.rewrite(
        GeneratedClasses.withVariantsOf(loaders.generated, file),
        null,
        system.shared,
        false,
        system.costed,
        false,
        system.points);
  }
}
