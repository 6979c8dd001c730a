package dev.cascade.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Home;
import dev.cascade.cli.process.UsageException;
import dev.cascade.jvm.Platform;
import dev.cascade.run.Shell;
import dev.cascade.run.Version;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a starter scenario, or a Maven project that tests a scenario or a JVM program. */
@Command(
    name = "init",
    description = {
      "Writes a starter scenario: three services, a fault, properties.",
      "With --program, writes a JUnit test of a real JVM program instead.",
      "With --story, writes a small service in Python, for the command story."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  ./cascade init shop            writes shop.yaml",
      "  ./cascade init shop --junit    writes shop/: the scenario, a pom.xml, a test",
      "  ./cascade init shop --program  writes shop/: a server, a pom.xml, a test",
      "  ./cascade init shop --story    writes shop/: a service and its scenario"
    })
public final class InitCommand implements Callable<Integer> {
  private static final String NAME = "[a-z][a-z0-9]*(-[a-z0-9]+)*";
  private static final String SERVER = "TicketServer.java";
  private static final String SYNC = "file.getFD().sync();";

  @Parameters(
      paramLabel = "NAME",
      description = "Name of the scenario or project: lower-case letters, digits and hyphens.")
  String name = "";

  @Option(names = "--junit", description = "Writes a folder NAME with a Maven project and a test.")
  boolean junit;

  @Option(
      names = "--program",
      description =
          "Writes that project with a small Java server in place of the scenario. Its test tries a fault at each step of a request. Implies --junit.")
  boolean program;

  @Option(
      names = "--story",
      description =
          "Writes a folder NAME with a service in Python and its scenario, without Maven.")
  boolean story;

  @Option(names = "--force", description = "Overwrites existing files.")
  boolean force;

  @Option(
      names = "--dir",
      defaultValue = ".",
      paramLabel = "DIR",
      description = "Output folder; the current one by default.")
  Path folder = Path.of(".");

  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    if (!name.matches(NAME)) {
      String path = name.replaceFirst("(/|\\.yaml)$", "");
      int start = path.lastIndexOf('/') + 1;
      String last = path.substring(start);
      String option = start == 0 ? "" : " --dir " + Shell.quoted(path.substring(0, start));
      throw new UsageException(
          "The name (%s) must be lower-case letters and digits, with single hyphens between words. Maybe %s%s?"
              .formatted(name, last.matches(NAME) ? last : "shop", option));
    }
    if (story && isProject()) {
      throw new UsageException(
          "--story writes no Maven project. Maybe leave out --junit and --program?");
    }
    Map<Path, String> files = story ? service() : isProject() ? project() : scenario(folder);
    List<Path> taken = files.keySet().stream().filter(Files::exists).toList();
    if (!taken.isEmpty() && !force) {
      throw new UsageException(
          "The file (%s) already exists. Maybe another name, or --force to overwrite it?"
              .formatted(taken.get(0)));
    }
    WholeFiles together = new WholeFiles("choose another folder with --dir").makingFolders();
    files.forEach(together::add);
    together.write();
    tell(List.copyOf(files.keySet()));
    return ExitCode.AS_EXPECTED.code;
  }

  private Map<Path, String> scenario(Path where) {
    Map<Path, String> files = new LinkedHashMap<>();
    files.put(where.resolve(name + ".yaml").normalize(), template("scenario.yaml"));
    return files;
  }

  private Map<Path, String> service() {
    Path root = folder.resolve(name).normalize();
    Map<Path, String> files = new LinkedHashMap<>();
    files.put(root.resolve(name + ".yaml"), template("story.yaml"));
    for (String file : List.of("shop.py", "bank.py")) {
      files.put(root.resolve("service").resolve(file), template(file));
    }
    return files;
  }

  private boolean isProject() {
    return junit || program;
  }

  /** Returns the scenario or the server, then the pom, then the test. */
  private Map<Path, String> project() {
    Path root = folder.resolve(name).normalize();
    Map<Path, String> files = new LinkedHashMap<>(program ? server(root) : scenario(root));
    files.put(root.resolve("pom.xml"), template("pom.xml"));
    files.put(
        root.resolve("src/test/java/com/example").resolve(className() + testSuffix()),
        template(testSuffix() + ".txt"));
    return files;
  }

  private Map<Path, String> server(Path root) {
    return Map.of(
        root.resolve("src/main/java/com/example").resolve(SERVER), template(SERVER + ".txt"));
  }

  private String testSuffix() {
    return program ? "ProgramTest.java" : "ScenarioTest.java";
  }

  private String className() {
    return Stream.of(name.split("-", -1))
        .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
        .collect(Collectors.joining());
  }

  private String template(String file) {
    Properties versions = new Properties();
    try (InputStream in = resource("versions.properties")) {
      versions.load(in);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    String text;
    try (InputStream in = resource(file)) {
      text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    text =
        text.replace("@SCHEMA@", schemaLine())
            .replace("@REPOSITORY@", repository())
            .replace("@BUILD@", Version.of())
            .replace("@NAME@", name)
            .replace("@CLASS@", className());
    for (String key : versions.stringPropertyNames()) {
      text = text.replace("@" + key.toUpperCase(Locale.ROOT) + "@", versions.getProperty(key));
    }
    return text;
  }

  /** Returns the comment that points a YAML language server to the bundled schema. */
  private static String schemaLine() {
    Path schema = Home.schema().toAbsolutePath().normalize();
    return Files.exists(schema)
        ? "# yaml-language-server: $schema=%s%n".formatted(schema.toUri()).replace("\r", "")
        : "";
  }

  /** Returns the part of a pom that points Maven to the test kit of the zip; empty without one. */
  private static String repository() {
    Path folder = Home.repository().toAbsolutePath().normalize();
    return !Files.isDirectory(folder)
        ? ""
        : """
          <repositories>
            <repository>
              <id>cascade</id>
              <url>%s</url>
              <releases><checksumPolicy>ignore</checksumPolicy></releases>
              <snapshots><checksumPolicy>ignore</checksumPolicy><updatePolicy>always</updatePolicy></snapshots>
            </repository>
          </repositories>

        """
            .formatted(folder.toUri().toASCIIString().replace("&", "&amp;"));
  }

  private static InputStream resource(String name) {
    InputStream in = InitCommand.class.getResourceAsStream("/dev/cascade/cli/init/" + name);
    if (in == null) {
      throw new IllegalStateException("The resource (" + name + ") is missing.");
    }
    return in;
  }

  private void tell(List<Path> files) {
    Optional<String> refusal = program ? Platform.current().refusal() : Optional.empty();
    if (!output.isText()) {
      ObjectNode json = RunJson.MAPPER.createObjectNode();
      files.forEach(file -> json.withArray("files").add(file.toString()));
      refusal.ifPresent(sentence -> json.put("warning", sentence));
      output.print(json);
      return;
    }
    PrintWriter out = output.screen().out();
    files.forEach(file -> out.println("  wrote    " + file));
    List<String> next = new ArrayList<>();
    if (story) {
      next.add(
          "./cascade story %s --of shop -- curl -X POST http://shop:8080/orders"
              .formatted(Shell.quoted(files.get(0).toString())));
    } else if (!program) {
      next.add("./cascade run " + Shell.quoted(files.get(0).toString()));
    }
    if (isProject()) {
      Path sources = Home.repository().resolveSibling("pom.xml").normalize();
      if (Files.exists(sources)) { // a clone has no repository with the test kit
        next.add("mvn install -DskipTests -f " + Shell.quoted(sources.toString()));
      }
      next.add("mvn test -f " + Shell.quoted(files.get(1).toString()));
    }
    next.forEach(command -> out.println("  next     " + command));
    if (refusal.isPresent()) {
      out.println();
      out.println("  " + refusal.get());
    } else if (program) {
      programAdvice().lines().forEach(out::println);
    }
    out.flush();
  }

  private String programAdvice() {
    return """

      The test passes. To see it find a bug, delete this line of
      %s and run the test again:
          %s

      To test your own program, put its main class in place of TicketServer.class
      in %s, and follow the numbered comments there.
      For a service with Kafka or SQL, see
          %s
    """
        .formatted(
            SERVER, SYNC, className() + testSuffix(), Home.manual().resolve("guide/services.md"));
  }
}
