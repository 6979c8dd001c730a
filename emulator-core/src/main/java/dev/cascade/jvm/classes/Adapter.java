package dev.cascade.jvm.classes;

import dev.cascade.jvm.hook.LibraryHooks;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Classes of Cascade that a program loads as its own, so that they link to its version of a
 * library. They see all other classes of Cascade as the test does.
 */
public final class Adapter {
  final ClassPath code;
  final String starter;
  final LibraryHooks hooks;
  private final Pattern inside;

  /**
   * Creates one; shared classes are kept for each instance.
   *
   * @param code the jars of Cascade
   * @param inside matches the names of the classes, with slashes
   * @param starter one of them, whose main method runs in place of the program's
   */
  public Adapter(List<Path> code, Pattern inside, Class<?> starter, LibraryHooks hooks) {
    this.code = ClassPath.of(code);
    this.inside = inside;
    this.starter = starter.getName();
    this.hooks = hooks;
  }

  boolean isInside(String name) {
    return inside.matcher(name).matches();
  }

  boolean exposes(String name) {
    return !isInside(name) && code.find(name) != null;
  }
}
