package dev.cascade.engine.agent;

import dev.cascade.text.Wrapping;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Rewrites the classes of users and their libraries, both loaded ones and later ones. */
public final class Instrumenting implements ClassFileTransformer {
  private static final Instrumenting TRANSFORMER = new Instrumenting();

  private static boolean isTransforming;
  private static boolean isInstalled;
  private static @Nullable String failure; // why it cannot be installed
  private static volatile @Nullable String gap; // a class that could not be rewritten, and why

  private Instrumenting() {}

  /**
   * Starts the detection, once in a JVM.
   *
   * @throws IllegalStateException if that is impossible
   */
  public static synchronized void install() {
    if (!isInstalled) {
      extend(false);
    }
  }

  /** The same with the redirects of clocks and chance; a failure goes to the {@link #warnings}. */
  public static synchronized void installForPlainProcesses() {
    if (failure == null && (!isInstalled || !CallTable.current().hasRedirects())) {
      try {
        extend(true);
      } catch (IllegalStateException unable) {
        failure = String.valueOf(unable.getCause());
      }
    }
  }

  /** Describes the calls of plain processes that are neither redirected nor detected. */
  public static synchronized List<String> warnings() {
    String where = failure == null ? gap : "this JVM (" + failure + ")";
    return where == null
        ? List.of()
        : List.of(
            undetected(where) + " Until then, a process that makes such calls may pass falsely.");
  }

  private static void extend(boolean emulates) {
    Agent.use(
        jvm -> {
          isInstalled = false; // until the loaded classes are rewritten
          // Loads what transform() needs: no transformer sees the classes that one of them loads.
          ClassFiles.of(Instrumenting.class)
              .ifPresent(
                  file ->
                      LoopRewriter.rewrite(
                          ComparisonRewriter.rewrite("", CallRewriter.rewrite(file)), true));
          CallTable table = CallTable.current();
          Map<Class<?>, byte[]> files = new LinkedHashMap<>();
          addLoaded(jvm, files);
          if (emulates && !table.hasRedirects()) {
            EarlyReferences early = new EarlyReferences();
            files.forEach(early::add);
            early
                .warnings()
                .forEach(
                    warning -> Wrapping.of("warning: " + warning, 2).forEach(System.err::println));
            table =
                table
                    .with(List.of(RedirectedCall.INHERITED))
                    .with(early.redirects())
                    .with(ClockAndChance.ALL)
                    .with(List.of(QueueWorkers.FEEDING));
          }
          table.makeCurrent();
          if (!isTransforming) {
            jvm.addTransformer(TRANSFORMER, true);
            isTransforming = true;
          }
          rewriteLoaded(jvm, files);
          isInstalled = true;
        },
        Instrumenting::unableInJvm);
  }

  /** To read a class's file is much cheaper than to have the JVM transform the class. */
  private static void addLoaded(Instrumentation jvm, Map<Class<?>, byte[]> files)
      throws IOException {
    for (Class<?> type : jvm.getAllLoadedClasses()) {
      if (jvm.isModifiableClass(type) && !files.containsKey(type) && Origins.isChecked(type)) {
        ClassFiles.of(type).ifPresent(file -> files.put(type, file));
      }
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private static void rewriteLoaded(Instrumentation jvm, Map<Class<?>, byte[]> files)
      throws IOException, UnmodifiableClassException {
    addLoaded(jvm, files); // the new table may cover more, and other threads have gone on loading
    List<Class<?>> concerned = new ArrayList<>();
    files.forEach(
        (type, file) -> {
          if ((CallTable.current().concerns(file)
                  || getsPolls(type.getName(), type.getProtectionDomain(), file)
                  || ComparisonRewriter.concerns(type.getName(), file))
              && canBeLinked(type)) {
            concerned.add(type);
          }
        });
    retransform(jvm, concerned);
  }

  /** The JVM rejects the whole list for one class whose initializer has failed, and names none. */
  private static void retransform(Instrumentation jvm, List<Class<?>> types)
      throws UnmodifiableClassException {
    try {
      jvm.retransformClasses(types.toArray(Class<?>[]::new));
    } catch (InternalError rejected) {
      if (types.size() > 1) {
        retransform(jvm, types.subList(0, types.size() / 2));
        retransform(jvm, types.subList(types.size() / 2, types.size()));
      } else if (canRun(types.get(0))) {
        gap = "%s (%s)".formatted(types.get(0).getName(), rejected);
      }
    }
  }

  private static boolean canRun(Class<?> type) {
    try {
      Class.forName(type.getName(), true, type.getClassLoader());
      return true;
    } catch (ClassNotFoundException | LinkageError broken) {
      return false;
    }
  }

  private static boolean getsPolls(String type, ProtectionDomain domain, byte[] file) {
    return Origins.needsPolls(type) && LoopRewriter.concerns(file, Origins.isInFolder(domain));
  }

  /** A class that lacks a library, as Artery's for Aeron does, can neither run nor be rewritten. */
  private static boolean canBeLinked(Class<?> type) {
    try {
      // Links the class; unlike a list of methods, it seldom loads further ones.
      var unused = type.getFields();
      return true;
    } catch (LinkageError lacking) {
      return false;
    }
  }

  /** Throws if a class could not be rewritten. */
  static void checkComplete() {
    String seen = gap;
    if (seen != null) {
      throw unable(seen, null);
    }
  }

  private static IllegalStateException unableInJvm(Throwable cause) {
    return unable("this JVM (" + cause + ")", cause);
  }

  private static IllegalStateException unable(String where, @Nullable Throwable cause) {
    return new IllegalStateException(
        undetected(where) + " JavaCode.withoutDetection() runs without it.", cause);
  }

  private static String undetected(String where) {
    return ("Calls to the real clock, randomness and threads cannot be detected in %s. The"
            + " detection needs a JVM that loads agents"
            + " (-XX:+EnableDynamicAgentLoading).")
        .formatted(where);
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> loaded,
      ProtectionDomain domain,
      byte[] bytes) {
    try {
      String type = name == null ? null : name.replace('/', '.');
      if (type == null || !Origins.isChecked(loader, type, domain)) {
        return null;
      }
      byte[] file = CallTable.current().concerns(bytes) ? CallRewriter.rewrite(bytes) : bytes;
      if (ComparisonRewriter.concerns(type, bytes)) {
        file = ComparisonRewriter.rewrite(type, file);
      }
      if (getsPolls(type, domain, bytes)) {
        file = LoopRewriter.rewrite(file, Origins.isInFolder(domain));
      }
      return file == bytes ? null : file;
    } catch (RuntimeException | LinkageError failed) { // the JVM would ignore it
      gap = "%s (%s)".formatted(name, failed);
      return null;
    }
  }
}
