package dev.cascade.engine;

import dev.cascade.text.Wrapping;
import java.net.URL;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains a LinkageError by the jars of a library that Cascade needs, and whose version the user's
 * project chooses. It loads no class of these libraries. No API.
 */
public final class LibraryClash {
  /** Causes can form a cycle; a guess that is far above real chains. */
  private static final int CAUSES_MAX = 20;

  /** It refuses modules of different versions before the JVM can. */
  private static final String PEKKO_CHECK = "org/apache/pekko/util/ManifestInfo";

  /** The JVM names classes only in its message. */
  private static final Pattern CLASS = Pattern.compile("([a-z]\\w*[./])+[A-Z][\\w$]*");

  /**
   * A row of "Shared libraries" in docs/guide/install.md.
   *
   * @param members after the prefix, a class of each of its jars that all versions have
   */
  private record Library(String prefix, String need, List<String> members) {}

  private static final List<Library> SHARED =
      List.of(
          new Library("scala/", "Scala 2.13", List.of("Option")),
          new Library(
              "org/apache/pekko/",
              "all modules of Pekko in one version, 1.1 or later, for Scala 2.13",
              List.of("actor/ActorSystem", "actor/typed/Behavior")),
          new Library(
              "com/fasterxml/jackson/",
              "all jars of Jackson in one version, 2.16 or later",
              List.of("annotation/JsonProperty", "core/JsonToken", "databind/JsonNode")),
          new Library("com/typesafe/config/", "Config 1.4", List.of("Config")),
          new Library("org/slf4j/", "SLF4J 1.7 or later", List.of("Logger")),
          new Library("org/agrona/", "Agrona 1.22", List.of("DirectBuffer")),
          new Library(
              "org/apache/commons/rng/",
              "Commons RNG 1.7",
              List.of("UniformRandomProvider", "core/BaseProvider", "simple/RandomSource")));

  private LibraryClash() {}

  /** Returns a message, unless the failure has another reason. */
  public static Optional<String> in(Throwable failure) {
    return in(failure, LibraryClash.class.getClassLoader());
  }

  static Optional<String> in(Throwable failure, ClassLoader loader) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(CAUSES_MAX)
        .filter(one -> !(one instanceof ExceptionInInitializerError)) // it may be any failure
        .filter(LibraryClash::isClash)
        .flatMap(error -> describe(error, loader).stream())
        .reduce((outer, inner) -> inner);
  }

  /** If the user's code has met the error, it is that code which needs another version. */
  private static boolean isClash(Throwable error) {
    String user = userOf(error);
    return user.startsWith(PEKKO_CHECK)
        || (error instanceof LinkageError
            && (user.startsWith("dev/cascade/")
                || SHARED.stream().anyMatch(one -> user.startsWith(one.prefix))));
  }

  /** The class outside the JDK that has met an error. */
  private static String userOf(Throwable error) {
    return Stream.of(error.getStackTrace())
        .map(frame -> frame.getClassName().replace('.', '/'))
        .filter(name -> !name.matches("(java|jdk|sun)/.*"))
        .findFirst()
        .orElse("");
  }

  private static Optional<String> describe(Throwable error, ClassLoader loader) {
    List<String> types = typesIn(error);
    List<Library> libraries =
        SHARED.stream()
            .filter(one -> types.stream().anyMatch(type -> type.startsWith(one.prefix)))
            .toList();
    String jars =
        libraries.stream()
            .flatMap(
                one ->
                    Stream.concat(
                        types.stream().filter(type -> type.startsWith(one.prefix)),
                        one.members.stream().map(member -> one.prefix + member)))
            .flatMap(type -> Stream.ofNullable(loader.getResource(type + ".class")))
            .map(LibraryClash::jarOf)
            .distinct()
            .collect(Collectors.joining(", "));
    if (jars.isEmpty()) {
      return Optional.empty();
    }
    String text =
        "A library on the class path does not fit (%s). Cascade needs %s. Maybe run Cascade's tests with that version, in a Surefire execution or a Gradle task of their own? Your other tests then keep theirs. See \"A library that clashes\" in docs/reference/test-kit/jvm-programs.md.\nThe error: %s"
            .formatted(
                jars,
                libraries.stream().map(Library::need).collect(Collectors.joining("; and ")),
                String.valueOf(error).lines().findFirst().orElseThrow());
    return Optional.of(String.join("\n", Wrapping.ofLines(text)));
  }

  /** Some messages name no class, as that of a missing field in Java 17. */
  private static List<String> typesIn(Throwable error) {
    List<String> named =
        CLASS
            .matcher(String.valueOf(error.getMessage()))
            .results()
            .map(name -> name.group().replace('.', '/'))
            .toList();
    return named.isEmpty() ? List.of(userOf(error)) : named;
  }

  private static String jarOf(URL file) {
    return file.getPath().replaceAll(".*/([^/]+)!/.*", "$1");
  }
}
