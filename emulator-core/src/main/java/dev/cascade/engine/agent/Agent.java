package dev.cascade.engine.agent;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/** The Java agent that this JVM loads into itself, by its command JVMTI.agent_load; no API. */
public final class Agent {
  @SuppressWarnings("UnusedVariable") // read by reflection
  private static volatile @Nullable Instrumentation given;

  private static @Nullable Instrumentation common;

  private Agent() {}

  /** Called by the JVM. */
  public static void agentmain(String arguments, Instrumentation instrumentation) {
    given = instrumentation;
  }

  /** Rewrites classes. */
  public interface Rewriting {
    void apply(Instrumentation jvm)
        throws IOException, ReflectiveOperationException, UnmodifiableClassException;
  }

  /** Loads the agent, once, and uses it; any failure is thrown as the function explains it. */
  public static void use(Rewriting rewriting, Function<Throwable, IllegalStateException> explain) {
    try {
      rewriting.apply(load());
    } catch (IOException
        | JMException
        | ReflectiveOperationException
        | UnmodifiableClassException
        | RuntimeException
        | LinkageError failed) {
      throw explain.apply(failed);
    }
  }

  /** Loads the agent, once. No transformer sees the classes that another one loads. */
  public static Instrumentation instrumentation() {
    try {
      return load();
    } catch (IOException | JMException | ReflectiveOperationException failed) {
      throw new IllegalStateException("It loads no agent (%s)".formatted(failed), failed);
    }
  }

  private static synchronized Instrumentation load()
      throws IOException, JMException, ReflectiveOperationException {
    if (common == null) {
      common = attach();
    }
    return common;
  }

  private static Instrumentation attach()
      throws IOException, JMException, ReflectiveOperationException {
    Path jar = Files.createTempFile("cascade-agent", ".jar");
    jar.toFile().deleteOnExit();
    write(jar);
    Object answer =
        ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "jvmtiAgentLoad",
                new Object[] {new String[] {"\"" + jar + "\""}},
                new String[] {String[].class.getName()});
    // The JVM starts agents in the system class loader, which need not be this class's.
    var field =
        ClassLoader.getSystemClassLoader()
            .loadClass(Agent.class.getName())
            .getDeclaredField("given");
    field.setAccessible(true);
    if (field.get(null) instanceof Instrumentation instrumentation) {

      return instrumentation;
    }
    throw new JMException(String.valueOf(answer).strip());
  }

  private static void write(Path jar) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Agent-Class", Agent.class.getName());
    manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
    String file = Agent.class.getName().replace('.', '/') + ".class";
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        InputStream own = Objects.requireNonNull(Agent.class.getResourceAsStream("/" + file))) {
      out.putNextEntry(new JarEntry(file));
      own.transferTo(out);
    }
  }
}
