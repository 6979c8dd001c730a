package dev.cascade.architecture;

import dev.cascade.models.http.HttpRequest;
import dev.cascade.node.Model;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the API that the manual, the examples and the starters show: each type on a line, and its
 * members indented below it. They are matched by name, so a method is listed with all overloads.
 */
final class ApiListing {
  private static final String ROOT = "dev.cascade.";

  /** The files that users copy from. */
  private static final List<String> SOURCES =
      List.of(
          "README.md", "docs", "examples", "emulator-cli/src/main/resources/dev/cascade/cli/init");

  /** Pages that name internals or former API, and the output of builds. */
  private static final Pattern NOT_MANUAL =
      Pattern.compile("^docs/(adr/|evidence/|upgrading)|/target/");

  /** The packages whose types the manual may name without an import. */
  private static final Pattern API_PACKAGE =
      Pattern.compile(
          "dev\\.cascade\\.(node|random|fault|history|testkit|scenario(\\.patch)?|run|jvm\\.decode"
              + "|models\\.(http|code|jvm|linux|postgres|pekko(\\.store)?))");

  /** Types that are public only for other packages of Cascade. */
  private static final Pattern INTERNAL =
      Pattern.compile(
          "dev\\.cascade\\.(fault\\.(Injector|FaultText)|history\\.OperationKind"
              + "|(engine|cluster|models\\.program|run\\.(batch|remote)|scenario\\.config)\\.).*");

  private static final Pattern PACKAGE = Pattern.compile("\\b([a-z]\\w*\\.)+(?=[A-Z])");
  private static final List<String> OF_ANY_TYPE =
      List.of("equals", "hashCode", "toString", "valueOf");

  private final Set<String> words;
  private final Set<String> called;
  private final Set<String> constructed;
  private final Set<String> imported;
  private final SortedMap<String, SortedSet<String>> types = new TreeMap<>();

  /** Takes the names from Java code, and from the phrases that pages mark as code. */
  ApiListing(String code) {
    words = all("(\\w+)", code);
    called = all("(\\w+(?=\\()|(?<=::)\\w+)", code);
    constructed = all("new (?:\\w+\\.)*(\\w+)[<(]", code);
    imported = all("(dev\\.cascade\\.[a-z.]+[A-Z]\\w*)", code);
  }

  /** Lists what the manual of a checkout shows of the classes on the class path. */
  static List<String> of(Path checkout) throws Exception {
    ApiListing listing = new ApiListing(code(checkout));
    for (Class<?> ofJar : List.of(Model.class, HttpRequest.class)) {
      for (String name : topLevelTypesBeside(ofJar)) {
        if (listing.words.contains(name.substring(name.lastIndexOf('.') + 1))) {
          listing.addIfApi(load(name));
        }
      }
    }
    return listing.lines();
  }

  /** Returns the types and members of a listing that the classes on the class path lack. */
  static List<String> gone(List<String> listing) {
    List<String> gone = new ArrayList<>();
    String type = "";
    Set<String> members = Set.of();
    for (String line : listing) {
      if (!line.startsWith(" ")) {
        type = line;
        try {
          members = members(load(ROOT + type), _ -> true).keySet();
        } catch (ClassNotFoundException _) {
          members = Set.of();
        }
        if (members.isEmpty()) {
          gone.add(type);
        }
      } else if (!members.isEmpty() && !members.contains(line.strip())) {
        gone.add(type + ": " + line.strip());
      }
    }
    return gone;
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    types.forEach(
        (type, members) -> {
          lines.add(type.substring(ROOT.length()));
          members.forEach(member -> lines.add("  " + member));
        });
    return lines;
  }

  private void addIfApi(Class<?> type) throws ClassNotFoundException {
    if (API_PACKAGE.matcher(type.getPackageName()).matches()
        || imported.contains(type.getName())
        || isSettings(type)) {
      add(type);
    }
  }

  /** Adds a type, its shown members, and the types in their signatures. */
  void add(Class<?> type) throws ClassNotFoundException {
    if (!Modifier.isPublic(type.getModifiers())
        || INTERNAL.matcher(type.getName()).matches()
        || types.containsKey(type.getName())) {
      return;
    }
    SortedMap<String, String> shown = members(type, member -> isShown(type, member));
    types.put(type.getName(), new TreeSet<>(shown.keySet()));
    types.get(type.getName()).remove("");
    for (String name : all("(dev\\.cascade\\.[\\w.$]*\\w)", String.join(" ", shown.values()))) {
      add(load(name));
    }
    for (Class<?> nested : type.getDeclaredClasses()) {
      if (words.contains(nested.getSimpleName()) && !isSettings(type)) {
        add(nested);
      }
    }
  }

  private boolean isShown(Class<?> type, Member member) {
    return switch (member) {
      case Member _ when isSettings(type) -> false; // they are built from their keys
      case Constructor<?> _ -> constructed.contains(type.getSimpleName()) && !isResult(type);
      // The components of a record share their names with the keys of scenario files.
      case Method _ when type.isRecord() -> called.contains(member.getName());
      default -> words.contains(member.getName());
    };
  }

  private static boolean isSettings(Class<?> type) {
    return type.getName().matches("dev\\.cascade\\.models\\..*Config");
  }

  private static boolean isResult(Class<?> type) {
    return type.isRecord() && type.getName().startsWith(ROOT + "run.");
  }

  /**
   * Maps the lines of a type's members to their signatures with whole names. The empty line stands
   * for the type itself, if it is public.
   */
  private static SortedMap<String, String> members(Class<?> type, Predicate<Member> isWanted) {
    if (!Modifier.isPublic(type.getModifiers())) {
      return new TreeMap<>();
    }
    Stream<String> signatures =
        Stream.<Member[]>of(type.getConstructors(), type.getFields(), type.getMethods())
            .flatMap(Arrays::stream)
            .filter(member -> member.getDeclaringClass().getName().startsWith(ROOT))
            .filter(member -> !member.isSynthetic() && !OF_ANY_TYPE.contains(member.getName()))
            .filter(isWanted)
            .map(ApiListing::signature);
    return Stream.concat(Stream.of(""), signatures)
        .collect(
            Collectors.toMap(
                signature -> PACKAGE.matcher(signature).replaceAll(""),
                signature -> signature,
                (one, other) -> one + " " + other,
                TreeMap::new));
  }

  private static String signature(Member member) {
    String name = (Modifier.isStatic(member.getModifiers()) ? "static " : "") + member.getName();
    return switch (member) {
      case Field field -> name + ": " + field.getGenericType().getTypeName();
      case Method method ->
          name + parameters(method) + ": " + method.getGenericReturnType().getTypeName();
      default -> "new" + parameters((Executable) member);
    };
  }

  private static String parameters(Executable executable) {
    return Arrays.stream(executable.getGenericParameterTypes())
        .map(Type::getTypeName)
        .collect(Collectors.joining(", ", "(", executable.isVarArgs() ? "...)" : ")"));
  }

  private static String code(Path checkout) throws IOException {
    StringBuilder code = new StringBuilder();
    for (String source : SOURCES) {
      try (Stream<Path> files = Files.walk(checkout.resolve(source))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String name = checkout.relativize(file).toString().replace('\\', '/');
          if (name.matches(".*\\.(md|java)(\\.\\w+)?") && !NOT_MANUAL.matcher(name).find()) {
            String text = Files.readString(file);
            code.append(name.endsWith(".md") ? codeOfPage(text) : withoutProse(text)).append('\n');
          }
        }
      }
    }
    return code.toString();
  }

  /** Returns a page's Java listings, and its phrases in backticks. */
  static String codeOfPage(String page) {
    return withoutProse(String.join("\n", all("(?s)```java\n(.*?)```", page)))
        + String.join("\n", all("`([^`\n]+)`", page.replaceAll("(?s)```.*?```", "")));
  }

  /** Returns Java code without its strings and comments. */
  private static String withoutProse(String java) {
    return java.replaceAll("(?s)\"\"\".*?\"\"\"|\"[^\"\n]*\"|//[^\n]*|/\\*.*?\\*/", " ") + "\n";
  }

  private static SortedSet<String> all(String regex, String text) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<String> topLevelTypesBeside(Class<?> type)
      throws IOException, URISyntaxException {
    Path source = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (FileSystem jar = Files.isDirectory(source) ? null : FileSystems.newFileSystem(source)) {
      Path top = jar == null ? source : jar.getPath("/");
      try (Stream<Path> files = Files.walk(top.resolve("dev/cascade"))) {
        return files
            .map(file -> top.relativize(file).toString().replaceAll("[/\\\\]", "."))
            .filter(name -> name.matches("[\\w.]+\\.class") && !name.contains(".shaded."))
            .map(name -> name.replaceFirst("\\.class$", ""))
            .toList();
      }
    }
  }

  private static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name, false, ApiListing.class.getClassLoader());
  }
}
