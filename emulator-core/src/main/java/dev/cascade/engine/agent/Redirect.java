package dev.cascade.engine.agent;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A rule by which the emulation answers a call, in a turn of code that has a {@link
 * Sentry.Emulator}. Elsewhere the call is made as it was written.
 *
 * @param within the only class whose calls it concerns, which must have one; null for all classes
 * @param owner matches the type that a call names
 * @param method matches the start of its name and descriptor
 * @param needsWholeJvm whether only an emulated JVM answers it, and no plain process
 * @param sparesRuntime whether Pekko, Scala and the libraries of Cascade are left alone
 */
public record Redirect(
    @Nullable String within,
    Pattern owner,
    Pattern method,
    Answer answer,
    boolean needsWholeJvm,
    boolean sparesRuntime) {
  /** Stands in for a call. */
  public interface Answer {
    /** Returns the call's result; the values are its receiver, if it has one, and its arguments. */
    @Nullable Object to(RedirectedCall call, Object[] values) throws Throwable;
  }

  public static Redirect everywhere(String owner, String method, Answer answer) {
    return new Redirect(null, Pattern.compile(owner), Pattern.compile(method), answer, true, false);
  }

  public static Redirect within(String type, String owner, String method, Answer answer) {
    return new Redirect(type, Pattern.compile(owner), Pattern.compile(method), answer, true, false);
  }

  Redirect alsoInPlainProcesses() {
    return new Redirect(within, owner, method, answer, false, sparesRuntime);
  }

  /** Returns a copy for a call that is too frequent in Pekko, and harmless there. */
  public Redirect sparingRuntime() {
    return new Redirect(within, owner, method, answer, needsWholeJvm, true);
  }

  /** Whether a class file has a call that this rule concerns. */
  public boolean appliesTo(byte[] classFile) {
    return CallTable.refersTo(
        classFile,
        (type, called) ->
            owner.matcher(type.replace('/', '.')).matches() && method.matcher(called).lookingAt());
  }
}
