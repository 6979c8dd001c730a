package dev.cascade.testkit.publicbugs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.testkit.FaultSearchAssert;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/**
 * A fixed twin with another source for its protocol.
 *
 * @param name the class, the method and the rule, with a number from the method's second match on
 */
record Mutant(String name, FixedTwin twin, String source) {
  private static final Pattern METHOD = Pattern.compile("(?m)^  \\w[^=(\n]* (\\w+)\\(");

  static Mutant unchanged(FixedTwin twin) throws IOException {
    Path file = Path.of("src/test/java", twin.protocol.getName().replace('.', '/') + ".java");
    return new Mutant(twin.name(), twin, String.join("\n", Files.readAllLines(file)));
  }

  /** Returns a mutant for each match of each rule, in the smallest twin that runs its method. */
  static List<Mutant> all() throws IOException {
    List<Mutant> all = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (FixedTwin twin : FixedTwin.values()) {
      if (twin == FixedTwin.RAFT_WITH_PRE_VOTE || twin == FixedTwin.RAFT_OF_FIVE) continue;
      String source = unchanged(twin).source();
      for (Mutation rule : Mutation.values()) {
        for (MatchResult place : rule.pattern.matcher(source).results().toList()) {
          String method = lastMethodIn(source.substring(0, place.start()));
          String name = "%s.%s %s".formatted(twin.protocol.getSimpleName(), method, rule);
          names.add(name);
          int number = Collections.frequency(names, name);
          all.add(
              new Mutant(
                  number == 1 ? name : name + " " + number,
                  method.endsWith("PreVote") ? FixedTwin.RAFT_WITH_PRE_VOTE : twin,
                  rule.apply(source, place)));
        }
      }
    }
    return all;
  }

  private static String lastMethodIn(String source) {
    return METHOD.matcher(source).results().reduce((first, next) -> next).orElseThrow().group(1);
  }

  /** Compiles the source into an empty folder, and returns the twin's search of those classes. */
  FaultSearchAssert search(Path folder) throws IOException, ClassNotFoundException {
    Path file = Files.writeString(folder.resolve(twin.protocol.getSimpleName() + ".java"), source);
    var errors = new ByteArrayOutputStream();
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, "-proc:none", "-d", folder.toString(), file.toString());
    assertThat(exitCode).as(() -> errors.toString(UTF_8)).isZero();
    Object[] twins = new TwinLoader(folder).loadClass(FixedTwin.class.getName()).getEnumConstants();
    return ((FaultSearchAssert) ((Supplier<?>) twins[twin.ordinal()]).get()).shrinkingIn(0);
  }

  @Override
  public String toString() {
    return name;
  }

  /** Loads the protocols' packages anew, and prefers the classes in a folder. */
  private static final class TwinLoader extends ClassLoader {
    private final Path folder;

    TwinLoader(Path folder) {
      super(Mutant.class.getClassLoader());
      this.folder = folder;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (!name.contains(".testkit.publicbugs.") && !name.contains(".testkit.protocols.")) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) return loaded;
      String file = name.replace('.', '/') + ".class";
      Path changed = folder.resolve(file);
      try (InputStream in =
          Files.exists(changed) ? Files.newInputStream(changed) : getResourceAsStream(file)) {
        if (in == null) throw new ClassNotFoundException(name);
        byte[] bytes = in.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
