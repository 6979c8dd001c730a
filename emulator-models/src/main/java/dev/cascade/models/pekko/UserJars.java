package dev.cascade.models.pekko;

import dev.cascade.jvm.classes.JarContents;
import dev.cascade.node.Suggestion;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The jars of {@code --models}, which hold the only code that a scenario file may name. A search
 * initializes no class, and throws an {@link IllegalArgumentException} that says what is wrong.
 */
final class UserJars {
  private final URLClassLoader loader;

  private UserJars(URLClassLoader loader) {
    this.loader = loader;
  }

  /** Empty unless a loader adds jars to those of Cascade. */
  static Optional<UserJars> of(ClassLoader loader) {
    return loader instanceof URLClassLoader jars && !jars.equals(UserJars.class.getClassLoader())
        ? Optional.of(new UserJars(jars))
        : Optional.empty();
  }

  /** Finds a public static method by a name such as {@code com.example.Bank.guardian}. */
  Method method(String fullName, Class<?>... parameters) {
    int dot = fullName.lastIndexOf('.');
    if (dot < 0
        || !fullName.matches("(\\p{javaJavaIdentifierPart}|\\.)+")
        || has(fileOf(fullName))) {
      throw new IllegalArgumentException(
          "The name (%s) is not that of a method. Maybe a class, a dot and a method, as in com.example.Bank.create?"
              .formatted(fullName));
    }
    return method(fullName.substring(0, dot), fullName.substring(dot + 1), parameters);
  }

  Method method(String type, String name, Class<?>... parameters) {
    SortedMap<String, Method> fitting = new TreeMap<>();
    for (Method method : methodsOf(type)) {
      if (Modifier.isStatic(method.getModifiers())
          && loader.equals(method.getDeclaringClass().getClassLoader())
          && Arrays.equals(method.getParameterTypes(), parameters)) {
        fitting.put(method.getName(), method);
      }
    }
    Method found = fitting.get(name);
    if (found == null) {
      throw new IllegalArgumentException(
          "The class (%s) has no public static method %s(%s).%s"
              .formatted(
                  type,
                  name,
                  Stream.of(parameters).map(Class::getSimpleName).collect(Collectors.joining(", ")),
                  fitting.isEmpty()
                      ? " Maybe write one in a class of your tests, and add that to --models?"
                      : Suggestion.maybe(name, fitting.keySet())));
    }
    return found;
  }

  private Method[] methodsOf(String type) {
    if (isOfCascade(type)) {
      throw foreign(type);
    }
    try {
      return Class.forName(type, false, loader).getMethods();
    } catch (ClassNotFoundException missing) {
      throw new IllegalArgumentException(
          "The class (%s) is not in the jars of --models. %s"
              .formatted(type, JarContents.adviceFor(type, paths())),
          missing);
    } catch (UnsupportedClassVersionError newer) {
      throw new IllegalArgumentException(
          "The class (%s) needs a later Java than %s. Maybe set JAVA_HOME to one?"
              .formatted(type, Runtime.version().feature()),
          newer);
    } catch (LinkageError incomplete) {
      throw new IllegalArgumentException(
          "The class (%s) cannot be loaded (%s). Maybe add the folder of its libraries to --models?"
              .formatted(type, incomplete),
          incomplete);
    }
  }

  /**
   * Refuses a setting with which Pekko could create a class that is neither its own nor the user's.
   */
  void checkValue(String value) {
    if (!value.startsWith("org.apache.pekko.")
        && (isOfCascade(value) || isOfCascade(value + "$"))) {
      throw foreign(value);
    }
  }

  private boolean isOfCascade(String type) {
    return loader.getParent().getResource(fileOf(type)) != null;
  }

  private static IllegalArgumentException foreign(String type) {
    return new IllegalArgumentException(
        "The class (%s) comes with Java or Cascade. A scenario can name only classes of --models."
            .formatted(type));
  }

  void checkResource(String name) {
    if (!has(name)) {
      throw new IllegalArgumentException(
          "The resource (%s) is not in the jars of --models.%s"
              .formatted(name, Suggestion.maybe(name, JarContents.files(paths(), ".conf"))));
    }
  }

  private static String fileOf(String type) {
    return type.replace('.', '/') + ".class";
  }

  private boolean has(String file) {
    return loader.findResource(file) != null;
  }

  private List<Path> paths() {
    return Stream.of(loader.getURLs()).map(url -> Path.of(URI.create(url.toString()))).toList();
  }
}
