package dev.cascade.engine.agent;

import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells an application from its libraries. Its classes are in a folder, or share the jar or the top
 * package with one of its entry points.
 */
final class ApplicationCode {
  /** As in {@code bank.}, {@code com.example.} and {@code io.github.someone.}. */
  private static final Pattern TOP_PACKAGE =
      Pattern.compile("((org\\.(apache|eclipse)|\\w+\\.(github|google)|[a-z]{2,3})\\.)?\\w+\\.");

  /** Bounded by the jars and top packages that are loaded. */
  private static final Set<Root> ROOTS = new CopyOnWriteArraySet<>();

  private record Root(String location, String prefix) {}

  private ApplicationCode() {}

  /** Returns whether more classes may belong to it now. */
  static boolean add(Class<?> entryPoint) {
    Matcher top = TOP_PACKAGE.matcher(entryPoint.getName());
    return Origins.isUsers(entryPoint)
        && ROOTS.add(
            new Root(
                locationOf(entryPoint.getProtectionDomain()),
                top.lookingAt() ? top.group() : entryPoint.getNestHost().getName()));
  }

  static boolean contains(Class<?> type) {
    return Origins.isUsers(type) && contains(type.getName(), type.getProtectionDomain());
  }

  /** Takes a class that the agent checks. */
  static boolean contains(String type, ProtectionDomain domain) {
    String location = locationOf(domain);
    return Origins.needsPolls(type)
        && (Origins.isInFolder(domain)
            || ROOTS.stream()
                .anyMatch(
                    root -> root.location().equals(location) || type.startsWith(root.prefix())));
  }

  private static String locationOf(@Nullable ProtectionDomain domain) {
    CodeSource source = domain == null ? null : domain.getCodeSource();
    return source == null ? "" : String.valueOf(source.getLocation());
  }
}
