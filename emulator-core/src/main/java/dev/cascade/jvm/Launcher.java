package dev.cascade.jvm;

import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.disk.ProcessFiles;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.JdkStatics;
import dev.cascade.jvm.jdk.CollectorHooks;
import dev.cascade.jvm.jdk.FutureHooks;
import dev.cascade.jvm.jdk.HandedErrors;
import dev.cascade.jvm.jdk.ManagementHooks;
import dev.cascade.jvm.jdk.MissingLibraries;
import dev.cascade.jvm.jdk.ProcessHooks;
import dev.cascade.jvm.jdk.PropertyHooks;
import dev.cascade.jvm.jdk.ScalaHooks;
import dev.cascade.jvm.jdk.StaticStateHooks;
import dev.cascade.jvm.jdk.ThreadBeanHooks;
import dev.cascade.jvm.jdk.ThreadHooks;
import dev.cascade.jvm.net.ProcessSockets;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.Launch;
import dev.cascade.jvm.process.Statics;
import dev.cascade.jvm.process.Terminal;
import dev.cascade.node.Env;
import java.io.File;
import java.io.PrintStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Does for an emulated JVM what the command {@code java} does for a real one. */
public final class Launcher {
  private static final int SIGTERM = 15;

  /** The properties that describe the real JDK. */
  private static final Pattern OF_JDK =
      Pattern.compile(
          "java\\.(home|class\\.version|(version|vendor|runtime|specification|vm\\.(name|vendor|version|specification)).*)|os\\.arch|\\w+\\.separator|sun\\.(arch|cpu|io\\.unicode|boot)\\..*");

  private final GuestJvm jvm;
  private final Loaders loaders;
  private final ThreadGroup group =
      new ThreadGroup(
          (ThreadGroup) Internals.call(Internals.method("java/lang/ThreadGroup", "<init>")),
          "main");
  private int status = 1;

  /**
   * Prepares a JVM, whose main thread begins in a later turn. It needs the {@link Installation}.
   *
   * @param app a real folder of which its host has a copy
   */
  public Launcher(
      Env<Object> env,
      Launch launch,
      Loaders loaders,
      @Nullable Path app,
      GuestJvm.Observer observer) {
    this.loaders = loaders;
    List<Path> classPath = loaders.path().paths();
    List<Path> shown = loaders.path().filesOf(launch.mainClass());
    boolean mayLoadMoreJars = app != null || shown.size() > classPath.size();
    this.jvm =
        new GuestJvm(
            env, launch, loaders::layout, loaders.areShared() && !mayLoadMoreJars, observer);
    List<Path> mounted = // the copy takes writes, except those that no class loader would see
        shown.stream()
            .filter(one -> app == null || !one.startsWith(app) || classPath.contains(one))
            .toList();
    jvm.add(new CollectorHooks(jvm));
    jvm.add(loaders);
    jvm.add(new ProcessSockets(jvm));
    jvm.add(new ProcessFiles(jvm, mounted));
    jvm.add(new ThreadHooks());
    jvm.add(new ProcessHooks());
    jvm.add(new FutureHooks());
    jvm.add(new HandedErrors());
    jvm.add(new ScalaHooks());
    jvm.add(new MissingLibraries());
    jvm.add(new ThreadBeanHooks());
    jvm.add(new StaticStateHooks());
    jvm.add(new ManagementHooks(env.nowNanos()));
    jvm.threads().whenOnlyDaemons(() -> start("DestroyJavaVM", () -> ProcessHooks.exit(status)));
    Properties properties = properties(launch);
    start("main", () -> runMain(properties));
  }

  public GuestJvm jvm() {
    return jvm;
  }

  /** Sends SIGTERM. */
  public void terminate() {
    start("Signal Dispatcher", () -> ProcessHooks.raise(SIGTERM));
  }

  private void start(String name, Runnable body) {
    Thread thread = new Thread(group, body, name, 0, false);
    thread.setDaemon(false);
    thread.setContextClassLoader(loaders.system());
    jvm.threads().adopt(thread);
  }

  private Properties properties(Launch launch) {
    Properties all = new Properties();
    System.getProperties().stringPropertyNames().stream()
        .filter(OF_JDK.asMatchPredicate().or(PropertyHooks::isInherited))
        .sorted()
        .forEach(key -> all.setProperty(key, System.getProperty(key)));
    all.setProperty(
        "java.class.path",
        loaders.path().paths().stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator)));
    all.setProperty(
        "sun.java.command",
        (launch.mainClass() + " " + String.join(" ", launch.arguments())).strip());
    all.setProperty("sun.management.compiler", "HotSpot 64-Bit Tiered Compilers");
    all.setProperty("java.vm.info", "mixed mode");
    all.setProperty("java.io.tmpdir", "/tmp");
    all.setProperty("java.library.path", "/usr/lib");
    all.setProperty("os.name", "Linux"); // also on macOS, as the emulated kernel is Linux
    all.setProperty("os.version", "6.12.0");
    all.setProperty("user.dir", "/");
    all.setProperty("user.home", "/root");
    all.setProperty("user.name", "root");
    all.setProperty("user.language", "en");
    all.setProperty("user.country", "US");
    all.setProperty("user.timezone", launch.environment().getOrDefault("TZ", "UTC"));
    Stream.of("file", "native", "sun.jnu", "stdin", "stdout", "stderr")
        .forEach(stream -> all.setProperty(stream + ".encoding", "UTF-8"));
    all.putAll(launch.properties());
    return all;
  }

  private void runMain(Properties properties) {
    setUpJdk(properties);
    jvm.launch().properties().forEach(PropertyHooks::startWithProperty);
    Internals.call(findMain(), (Object) jvm.launch().arguments().toArray(String[]::new));
    status = 0;
  }

  private void setUpJdk(Properties properties) {
    Statics.putBits(
        (jvm.seed() >>> Integer.SIZE) | 1,
        Objects.requireNonNull(JdkStatics.slot("java/util/ImmutableCollections", "SALT32L")));
    Statics.set("java/lang/System", "props", properties);
    Statics.set("java/lang/ApplicationShutdownHooks", "hooks", new IdentityHashMap<>());
    Statics.set("java/io/DeleteOnExitHook", "files", new LinkedHashSet<>());
    // The JDK reads these before main, so that a later change has no effect.
    Object unused = Statics.get("jdk/internal/util/StaticProperty", "JAVA_HOME");
    unused = Charset.defaultCharset();
    ProcessHooks.setEnvironment(jvm.launch().environment());
    Statics.set(
        "java/util/Locale",
        "defaultLocale",
        Internals.call(Internals.method("java/util/Locale", "initDefault")));
    Stream.of("in", "initialIn")
        .forEach(name -> Statics.set("java/lang/System", name, new Terminal.Input()));
    Stream.of("out", "err", "initialErr")
        .forEach(
            name ->
                Statics.set(
                    "java/lang/System",
                    name,
                    new PrintStream(jvm.terminal(), true, StandardCharsets.UTF_8)));
    Internals.call(Internals.method("java/lang/Terminator", "setup"));
  }

  private MethodHandle findMain() {
    String name = loaders.starterOf(jvm.launch().mainClass());
    try {
      Class<?> type = Class.forName(name, false, loaders.system());
      return Internals.LOOKUP
          .findStatic(type, "main", MethodType.methodType(void.class, String[].class))
          .asFixedArity();
    } catch (ReflectiveOperationException | LinkageError missing) {
      Throwable cause = Objects.requireNonNullElse(missing.getCause(), missing);
      throw jvm.refuse(
          "The class (%s) cannot be started: %s. Maybe it lacks a static main(String[]), or a jar is missing?"
              .formatted(name, cause));
    }
  }
}
