package dev.cascade.jvm.classes;

import static dev.cascade.jvm.hook.Hook.At.AFTER;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.hook.JdkRewriter;
import dev.cascade.jvm.process.Outside;
import org.jspecify.annotations.Nullable;

/**
 * Hides from emulated threads what other agents add to the JDK. A mocking library, for one, takes a
 * real identity hash in each call of {@code Object.equals}.
 */
public final class AgentHooks {
  /** The class through which each Java agent transforms. */
  public static final String AGENTS = "sun/instrument/InstrumentationImpl";

  private AgentHooks() {}

  /** It acts on each agent's result, since the order of agents cannot be chosen. */
  @Hook(at = AFTER, of = AGENTS + ".transform", onEveryThread = true)
  public static byte @Nullable [] transformed(
      byte @Nullable [] file, Object agent, Object module, Object loader, @Nullable String name) {
    if (file == null || name == null || agent.equals(Internals.AGENT)) {
      return file;
    }
    Outside.beginOutside(true);
    try {
      byte[] original = JdkClasses.file(name);
      return original == null ? file : JdkRewriter.installed().bypass(file, original);
    } finally {
      Outside.endOutside();
    }
  }
}
