package dev.cascade.architecture;

import static dev.cascade.architecture.Ban.on;
import static dev.cascade.architecture.Ban.parameters;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import dev.cascade.importer.draft.FileInput;
import dev.cascade.importer.draft.FileTree;
import dev.cascade.importer.draft.FileView;
import dev.cascade.scenario.ScenarioSource;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileReader;
import java.nio.file.Files;
import java.util.Map;
import java.util.Scanner;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Import and the gate open a repository's files through {@code FileView}. */
@Tag("incident")
class FileReadingTest {
  private static final String WAY_OUT = "use the FileView of the import";
  private static final String ROOT = "dev.cascade.";

  private static final JavaClasses READERS =
      MainClasses.ALL.that(
          JavaClass.Predicates.resideInAnyPackage(
              ROOT + "importer..", ROOT + "cli.importing..", ROOT + "cli.audit.."));

  /** A ban, and the classes that it spares, each with its reason. */
  record Rule(Ban ban, Map<String, String> exceptions) {
    Rule(String what, Predicate<JavaAccess<?>> uses, Map<String, String> exceptions) {
      this(new Ban(what, WAY_OUT, uses), exceptions);
    }

    @Override
    public String toString() {
      return ban.what();
    }
  }

  static Stream<Rule> rules() {
    return Stream.of(
        new Rule(
            "reading with Files",
            on(Files.class)
                .and(
                    named(
                        "read.*|lines|list|walk.*|find|copy|new(InputStream|BufferedReader|ByteChannel|DirectoryStream)")),
            Map.of(
                "importer.draft.Disk",
                "the storage behind the view",
                "importer.draft.TemporaryFolder",
                "removes its own files",
                "importer.Inputs",
                "a pipe that the user named")),
        new Rule(
            "reading with java.io or a library",
            on(FileInputStream.class)
                .or(on(FileReader.class))
                .or(on(Scanner.class))
                .or(on(File.class).and(named("list.*")))
                .or(
                    named("read.*|createParser|<init>")
                        .and(access -> parameters(access).contains(File.class.getName()))),
            Map.of("importer.Recipe", "import's own output")),
        new Rule(
            "ScenarioSource.file",
            on(ScenarioSource.class).and(named("file")),
            Map.of(
                "importer.ValuesFile",
                "import's own output",
                "importer.stack.StackTable",
                "the file of --stacks",
                "cli.audit.gate.AcceptedOptions",
                "the file of --accepted",
                "cli.audit.gate.CommittedFile",
                "a file that the view has admitted",
                "cli.audit.gate.Sides",
                "the scenarios of both sides",
                "importer.patch.UserFiles",
                "the audited scenario")),
        new Rule(
            "reading a FileTree",
            on(FileTree.class).and(named("open|list")),
            Map.of(
                "importer.draft.FileView",
                "the view",
                "cli.audit.gate.OldTree",
                "the storage behind the baseline's view",
                "cli.audit.gate.OldFile",
                "a file of that storage")),
        new Rule(
            "making or widening a view",
            on(FileView.class)
                .and(named("<init>|of|allow"))
                .or(on(FileInput.class).and(named("named"))),
            Map.of(
                "importer.draft.FileView",
                "the view",
                "importer.draft.FileInput",
                "a file that the user named",
                "importer.Importer",
                "the paths that the user named",
                "importer.Reading",
                "those of an earlier import",
                "importer.Inputs",
                "the copy of a pipe",
                "importer.repository.Scratch",
                "copies to render",
                "cli.audit.gate.Sides",
                "the two sides",
                "cli.audit.gate.CommittedFile",
                "the audited path")));
  }

  private static Predicate<JavaAccess<?>> named(String pattern) {
    return access -> access.getName().matches(pattern);
  }

  @ParameterizedTest
  @MethodSource("rules")
  void exactlyTheNamedClassesGoAroundTheView(Rule rule) {
    assertThat(
            READERS.stream()
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(rule.ban().uses()))
                .map(type -> type.getName().substring(ROOT.length()).replaceFirst("\\$.*", "")))
        .as("%s could publish a file of the machine: %s", rule, rule.ban().wayOut())
        .hasSameElementsAs(rule.exceptions().keySet());
  }
}
