package dev.cascade.architecture;

import static dev.cascade.architecture.Ban.on;
import static dev.cascade.architecture.Ban.otherThan;
import static dev.cascade.architecture.Ban.parameters;
import static dev.cascade.architecture.Ban.useNoneOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import java.io.File;
import java.io.FileOutputStream;
import java.io.FileWriter;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Formatter;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Files are written by {@code WholeFiles}, so that each appears whole or not at all. */
@Tag("incident")
class FileWritingTest {
  private static final String WAY_OUT = "use WholeFiles";

  /** Classes that may write files by themselves, each with its reason. */
  private static final Map<String, String> EXCEPTIONS =
      Map.ofEntries(
          Map.entry("dev.cascade.run.WholeFiles", "the one way"),
          Map.entry(
              "dev.cascade.run.batch.ResultLog",
              "appends lines, each with a digest that shows a tear"),
          Map.entry(
              "dev.cascade.cluster.ClusterKey",
              "keytool writes the key; a failure removes both files"),
          Map.entry(
              "dev.cascade.scenario.ValueStore",
              "moves a file into place that is private from its start"),
          Map.entry("dev.cascade.oci.LayerCache", "moves a complete folder into place"),
          Map.entry("dev.cascade.oci.Layer", "fills a draft of that cache"),
          Map.entry("dev.cascade.oci.ImageStore", "fills a draft of that cache"),
          Map.entry("dev.cascade.engine.agent.Agent", "a temporary jar for this JVM"),
          Map.entry("dev.cascade.os.fs.RealFile", "opens real files only to read them"),
          Map.entry("dev.cascade.linux.ptrace.Libc", "a temporary jar for this JVM"),
          Map.entry("dev.cascade.linux.ptrace.Spins", "only reads the page map of a program"),
          Map.entry("dev.cascade.jvm.disk.NativeRegion", "only reads the page map of this process"),
          Map.entry("dev.cascade.models.jvm.SelfTestProgram", "writes to an emulated disk"),
          Map.entry("dev.cascade.importer.Inputs", "a temporary copy of the standard input"),
          Map.entry(
              "dev.cascade.importer.draft.TemporaryFolder",
              "temporary copies of charts and of old scenarios"),
          Map.entry(
              "dev.cascade.cli.command.DoctorCommand", "an empty probe that is removed at once"));

  private static final List<Ban> BANS =
      List.of(
          new Ban(
              "writing with Files",
              WAY_OUT,
              on(Files.class)
                  .and(
                      named(
                          "write.*|new(OutputStream|BufferedWriter|ByteChannel)|copy|move"
                              + "|create(File|TempFile|Link|SymbolicLink)"))),
          new Ban(
              "writing with File",
              WAY_OUT,
              on(File.class).and(named("renameTo|createNewFile|createTempFile"))),
          opening(FileOutputStream.class),
          opening(FileWriter.class),
          opening(RandomAccessFile.class),
          opening(PrintWriter.class),
          opening(PrintStream.class),
          opening(Formatter.class),
          new Ban(
              "a file's channel",
              WAY_OUT,
              on(FileChannel.class).or(on(AsynchronousFileChannel.class)).and(named("open"))),
          new Ban(
              "a library's or a process's output to a File",
              WAY_OUT,
              named("write.*|createGenerator|redirect(Output|Error)|to|appendTo")
                  .and(access -> parameters(access).contains(File.class.getName()))));

  private static final JavaClasses PRODUCTION = MainClasses.ALL;

  private static Predicate<JavaAccess<?>> named(String pattern) {
    return access -> access.getName().matches(pattern);
  }

  /** Bans the constructors that take a file or its name. */
  private static Ban opening(Class<?> type) {
    List<String> files = List.of(File.class.getName(), String.class.getName());
    return new Ban(
        "new " + type.getSimpleName() + "(file)",
        WAY_OUT,
        on(type)
            .and(named("<init>"))
            .and(access -> parameters(access).stream().limit(1).anyMatch(files::contains)));
  }

  private static boolean breaks(JavaClasses classes, List<Ban> bans) {
    return ArchRuleDefinition.classes().should(useNoneOf(bans)).evaluate(classes).hasViolation();
  }

  @Test
  void onlyTheNamedClassesWriteFilesByThemselves() {
    ArchRuleDefinition.classes()
        .that(otherThan(EXCEPTIONS.keySet()))
        .should(useNoneOf(BANS))
        .because("a full disk or a kill would leave half a file, and destroy the one before")
        .check(PRODUCTION);
  }

  @Test
  void everyExceptionIsStillNeeded() {
    assertThat(EXCEPTIONS.keySet())
        .allMatch(
            name ->
                breaks(PRODUCTION.that(DescribedPredicate.not(otherThan(List.of(name)))), BANS));
  }

  @Test
  void everyBanCatchesTheTrespasser() {
    JavaClasses trespasser = new ClassFileImporter().importClasses(Trespasser.class);

    assertThat(BANS).allMatch(ban -> breaks(trespasser, List.of(ban)));
  }

  /** Breaks each ban on purpose; never called. */
  private static final class Trespasser {
    static List<Object> write(Path path, File file) throws IOException {
      new ObjectMapper().writeValue(file, "");
      return List.of(
          Files.writeString(path, ""),
          file.createNewFile(),
          new FileOutputStream(file),
          new FileWriter(file, StandardCharsets.UTF_8),
          new RandomAccessFile(file, "rw"),
          new PrintWriter("name", StandardCharsets.UTF_8),
          new PrintStream(file, StandardCharsets.UTF_8),
          new Formatter("name", "UTF-8"),
          FileChannel.open(path));
    }
  }
}
