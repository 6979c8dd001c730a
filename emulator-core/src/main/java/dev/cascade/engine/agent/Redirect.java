package dev.cascade.engine.agent;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A rule by which the emulation answers a call, in a turn of code that has a {@link
 * Sentry.Emulator}. Elsewhere the call is made as it was written.
 *
 * @param owner matches the type that a call names
 * @param method matches the start of its name and descriptor
 */
record Redirect(Pattern owner, Pattern method, Answer answer) {
  /** Stands in for a call. */
  interface Answer {
    /** Returns the call's result; the values are its receiver, if it has one, and its arguments. */
    @Nullable Object to(RedirectedCall call, Object[] values) throws Throwable;
  }

  static Redirect of(String owner, String method, Answer answer) {
    return new Redirect(Pattern.compile(owner), Pattern.compile(method), answer);
  }
}
