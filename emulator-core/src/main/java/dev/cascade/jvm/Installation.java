package dev.cascade.jvm;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.engine.LibraryClash;
import dev.cascade.jvm.classes.AgentHooks;
import dev.cascade.jvm.classes.CallSiteHooks;
import dev.cascade.jvm.classes.GeneratedClasses;
import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.classes.LoadingHooks;
import dev.cascade.jvm.classes.SharingHooks;
import dev.cascade.jvm.classes.StaticAddressHooks;
import dev.cascade.jvm.classes.TraceHooks;
import dev.cascade.jvm.disk.AttributeHooks;
import dev.cascade.jvm.disk.FileChannelHooks;
import dev.cascade.jvm.disk.FileGuards;
import dev.cascade.jvm.disk.FileHooks;
import dev.cascade.jvm.disk.FileStreamHooks;
import dev.cascade.jvm.disk.MacHooks;
import dev.cascade.jvm.disk.MappedAccessHooks;
import dev.cascade.jvm.disk.MappingHooks;
import dev.cascade.jvm.disk.PathHooks;
import dev.cascade.jvm.hook.Bridge;
import dev.cascade.jvm.hook.HookTable;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.hook.JdkRewriter;
import dev.cascade.jvm.hook.MethodReferences;
import dev.cascade.jvm.jdk.ChanceHooks;
import dev.cascade.jvm.jdk.ClockHooks;
import dev.cascade.jvm.jdk.CollectorHooks;
import dev.cascade.jvm.jdk.CostHooks;
import dev.cascade.jvm.jdk.DescriptorHooks;
import dev.cascade.jvm.jdk.ExceptionHooks;
import dev.cascade.jvm.jdk.FutureHooks;
import dev.cascade.jvm.jdk.IndirectCallHooks;
import dev.cascade.jvm.jdk.ManagementHooks;
import dev.cascade.jvm.jdk.MemoryBeanHooks;
import dev.cascade.jvm.jdk.MonitorHooks;
import dev.cascade.jvm.jdk.ProcessHandleHooks;
import dev.cascade.jvm.jdk.ProcessHooks;
import dev.cascade.jvm.jdk.PropertyHooks;
import dev.cascade.jvm.jdk.RefusalHooks;
import dev.cascade.jvm.jdk.ScalaHooks;
import dev.cascade.jvm.jdk.StaticStateHooks;
import dev.cascade.jvm.jdk.ThreadBeanHooks;
import dev.cascade.jvm.jdk.ThreadHooks;
import dev.cascade.jvm.jdk.VertxHooks;
import dev.cascade.jvm.net.DatagramHooks;
import dev.cascade.jvm.net.EpollHooks;
import dev.cascade.jvm.net.InterfaceHooks;
import dev.cascade.jvm.net.NameHooks;
import dev.cascade.jvm.net.PollHooks;
import dev.cascade.jvm.net.SocketHooks;
import dev.cascade.jvm.process.BusyLoops;
import dev.cascade.jvm.process.ConstantKeys;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.IdentityHashes;
import dev.cascade.jvm.process.LiveFrames;
import dev.cascade.jvm.process.Outside;
import dev.cascade.jvm.process.StallPlaces;
import dev.cascade.jvm.process.Statics;
import dev.cascade.text.Wrapping;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Puts the hooks into the real JVM, once. */
@SuppressWarnings("StaticAssignmentOfThrowable") // the cause of each later refusal
public final class Installation implements ClassFileTransformer {
  private static final List<Class<?>> HOOKS =
      List.of(
          // The process
          Outside.class,
          Statics.class,
          IdentityHashes.class,
          ConstantKeys.class,
          // Classes
          LoadingHooks.class,
          SharingHooks.class,
          StaticAddressHooks.class,
          CallSiteHooks.class,
          GeneratedClasses.class,
          AgentHooks.class,
          TraceHooks.class,
          MethodReferences.class,
          // Network
          SocketHooks.class,
          DatagramHooks.class,
          PollHooks.class,
          EpollHooks.class,
          NameHooks.class,
          InterfaceHooks.class,

          // Threads
          ThreadHooks.class,
          BusyLoops.class,
          MonitorHooks.class,
          StallPlaces.class,
          CostHooks.class,
          // Files
          DescriptorHooks.class,
          FileGuards.class,
          FileHooks.class,
          FileStreamHooks.class,
          FileChannelHooks.class,
          MappingHooks.class,
          MappedAccessHooks.class,
          PathHooks.class,
          AttributeHooks.class,
          MacHooks.class,
          // The rest of the JDK
          ClockHooks.class,
          ChanceHooks.class,
          CollectorHooks.class,
          ProcessHooks.class,
          ProcessHandleHooks.class,
          ManagementHooks.class,
          MemoryBeanHooks.class,
          ThreadBeanHooks.class,
          StaticStateHooks.class,
          IndirectCallHooks.class,
          PropertyHooks.class,
          FutureHooks.class,
          ExceptionHooks.class,
          VertxHooks.class,
          ScalaHooks.class,
          LiveFrames.class,
          RefusalHooks.class);

  /** The classes of the JDK that are rewritten, or need not be. */
  private static final ConcurrentHashMap.KeySetView<String, Boolean> SEEN =
      ConcurrentHashMap.newKeySet();

  /** The classes that were rewritten only after their loading; bounded by those of the JDK. */
  private static final List<String> LATE = new ArrayList<>();

  private static boolean isTried;
  private static volatile @Nullable Throwable failure;

  private Installation() {}

  /**
   * Installs the hooks, unless that is done.
   *
   * @throws IllegalStateException if this JVM does not fit
   */
  public static void require() {
    Optional<String> refusal = Platform.current().refusal();
    if (refusal.isPresent()) {
      throw new IllegalStateException(refusal.get());
    }
    List<Class<?>> hooks = new ArrayList<>(HOOKS);
    if (IdentityHashes.Debugged.IS_NEEDED) {
      hooks.add(IdentityHashes.Debugged.class);
    }
    require(hooks);
  }

  /** The same with other hooks, which only tests have. */
  static synchronized void require(List<Class<?>> hooks) {
    if (failure == null) {
      try {
        if (!isTried) {
          isTried = true;
          install(hooks);
        }
        rewriteUnseen();
      } catch (ReflectiveOperationException
          | UnmodifiableClassException
          | RuntimeException
          | LinkageError
          | InternalError unfit) {
        failure = unfit instanceof ExceptionInInitializerError ? unfit.getCause() : unfit;
      }
    }
    Throwable cause = failure;
    if (cause != null) {
      throw unfit(cause);
    }
  }

  /**
   * Returns a check that names a class of the JDK that has lacked its hooks at some time from now
   * on. The JVM shows an agent no class that one of its own transformers loads.
   */
  public static synchronized Supplier<Optional<String>> watchHooks() {
    int known = LATE.size();
    return () -> missingHooksAfter(known);
  }

  private static synchronized Optional<String> missingHooksAfter(int known) {
    try {
      require();
    } catch (IllegalStateException unfit) {
      return Optional.of(String.valueOf(unfit.getMessage()));
    }
    if (LATE.size() == known) {
      return Optional.empty();
    }
    return Optional.of(
        "The JVM loaded classes of the JDK (%s) without Cascade's hooks, so calls in this run may have been real. Later runs in this JVM have the hooks. Maybe load them with Class.forName before the run? Please report their names."
            .formatted(String.join(", ", LATE.subList(known, LATE.size()))));
  }

  /** Returns the refusal of this JVM, or of a library that has caused the failure. */
  public static IllegalStateException unfit(Throwable cause) {
    Optional<String> clash = LibraryClash.in(cause);
    if (clash.isPresent()) {
      return new IllegalStateException(clash.get(), cause);
    }
    return new IllegalStateException(
        String.join(
            "\n",
            Wrapping.ofLines(
                "JVM programs cannot run in this JVM (%s %s on %s): %s. Maybe a HotSpot %s on Linux, with -XX:+EnableDynamicAgentLoading?"
                    .formatted(
                        System.getProperty("java.vm.name"),
                        Runtime.version(),
                        System.getProperty("os.name"),
                        Objects.requireNonNullElse(cause.getMessage(), cause),
                        Platform.JDK))),
        cause);
  }

  private static void install(List<Class<?>> hooks)
      throws ReflectiveOperationException, UnmodifiableClassException {
    HookTable table = new HookTable(hooks);
    if (!table.unmatched().isEmpty()) {
      throw new LinkageError("It lacks " + String.join(", ", table.unmatched()));
    }
    hooks.forEach(UNSAFE::ensureClassInitialized);
    UNSAFE.ensureClassInitialized(GuestThread.class);
    Bridge.define(table);
    JdkRewriter.install(table);
    List<Class<?>> loaded = unseen();
    rehearse();
    Internals.AGENT.addTransformer(new Installation(), true);
    Internals.AGENT.retransformClasses(Internals.type(AgentHooks.AGENTS)); // it acts on the others
    loaded.addAll(unseen());
    Internals.AGENT.retransformClasses(loaded.toArray(Class<?>[]::new));
  }

  /**
   * Precedes and follows each run, as the agent misses the classes that any of its transformers
   * loads.
   */
  private static void rewriteUnseen() throws UnmodifiableClassException {
    for (List<Class<?>> loaded = unseen(); !loaded.isEmpty(); loaded = unseen()) {
      for (Class<?> type : loaded) {
        LATE.add(type.getName());
      }
      Internals.AGENT.retransformClasses(loaded.toArray(Class<?>[]::new));
    }
  }

  /** Loads what the transformer needs, as it does not see the classes that it loads itself. */
  private static void rehearse() {
    for (String name :
        List.of(
            "java/lang/Thread",
            "java/lang/ClassLoader",
            "java/lang/System",
            "java/io/RandomAccessFile")) {
      byte[] file = Objects.requireNonNull(JdkClasses.file(name));
      var unused = JdkRewriter.installed().rewrite(file);
      unused = Loaders.rewrite(ClassLoader.getSystemClassLoader(), file);
    }
    for (String name : // needed only after collisions, or beside other threads
        List.of(
            "java/util/HashMap$TreeNode",
            "java/util/concurrent/ConcurrentHashMap$TreeBin",
            "java/util/concurrent/ThreadLocalRandom",
            "java/util/concurrent/locks/AbstractQueuedSynchronizer$ExclusiveNode",
            "java/util/concurrent/locks/LockSupport")) {
      var unused = Internals.type(name);
    }
    var unused = AgentHooks.transformed(null, SEEN, SEEN, SEEN, null);
    IdentityHashes.stamp(SEEN);
    IdentityHashes.stampIdentity(SEEN);
    var unusedKey = ConstantKeys.keyToHash(String.class, SEEN.getMap());
  }

  /** To read a class's file is much cheaper than to have the JVM transform the class. */
  private static List<Class<?>> unseen() {
    List<Class<?>> concerned = new ArrayList<>();
    for (Class<?> type : Internals.AGENT.getAllLoadedClasses()) {
      if (!JdkClasses.contains(type.getModule())) {
        continue;
      }
      String name = type.getName().replace('.', '/');
      if (Internals.AGENT.isModifiableClass(type) && SEEN.add(name)) {
        byte[] file = JdkClasses.file(name);
        if (file != null
            && JdkRewriter.installed().concerns(name, file, !UNSAFE.shouldBeInitialized(type))) {
          concerned.add(type);
        }
      }
    }
    return concerned;
  }

  @Override
  public byte @Nullable [] transform(
      Module module,
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> loaded,
      ProtectionDomain domain,
      byte[] file) {
    boolean isJdk = JdkClasses.contains(module);
    try {
      if (isJdk && name != null) {
        SEEN.add(name);
        return JdkRewriter.installed().concerns(name, file, false)
            ? JdkRewriter.installed().rewrite(file)
            : null;
      }
      return loader == null ? null : Loaders.rewrite(loader, file);
    } catch (RuntimeException
        | LinkageError
        | StackOverflowError failed) { // the JVM would ignore it
      String reason = "The class %s cannot be rewritten (%s)".formatted(name, failed);
      GuestThread thread = GuestThread.carried();
      if (isJdk) {
        failure = new LinkageError(reason, failed);
      }
      if (thread != null) {
        thread.jvm().fail(GuestJvm.refusal(reason + ".", List.of(thread)));
      }
      return null;
    }
  }
}
