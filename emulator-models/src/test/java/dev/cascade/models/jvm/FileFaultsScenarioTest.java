package dev.cascade.models.jvm;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.DiskSpaceFault;
import dev.cascade.fault.Fault;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.Target;
import dev.cascade.node.ResourceMetrics;
import dev.cascade.node.Size;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.Counterexample;
import java.io.File;
import java.io.FileOutputStream;
import java.io.Flushable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A program's files under crashes and kills, and on a slow or full disk. */
@OnLinux
class FileFaultsScenarioTest {
  /** A record is torn with a chance near 1/3, so on some host but for (2/3)^24. */
  private static final int HOSTS = 24;

  private static final int RECORD_BYTES = 20_000;
  private static final Target ALL = Target.of("app");

  private final List<String> printed = new ArrayList<>();

  private RunResult run(JvmProgram program, Fault... faults) {
    JvmProgram logged =
        program
            .classes(JvmConfig.Classes.SHARED)
            .logging(line -> Stream.of(line.split("> ", 2)).skip(1).forEach(printed::add));
    ScenarioBuilder scenario =
        Scenario.named("files").duration(ofSeconds(15)).entry(logged.entry());
    for (int i = 0; i < faults.length; i++) {
      scenario = scenario.at(ofSeconds(2), "fault-" + i, faults[i]);
    }
    try (Emulation emulation = Emulation.of(scenario)) {
      RunResult result = emulation.run();
      assertThat(result.end().failure()).isNull();
      return result;
    }
  }

  enum Way {
    STREAM,
    SYNCHRONOUS,
    CHANNEL,
    ASYNCHRONOUS,
    MAPPED
  }

  /** Writes a synced and an unsynced record, and after a restart prints what is left. */
  static final class Writer {
    public static void main(String[] arguments) throws Exception {
      if (new File("log").exists()) {
        byte[] all = Arrays.copyOf(Files.readAllBytes(Path.of("log")), 2 * RECORD_BYTES);
        System.out.println("> " + state(all, 0) + " " + state(all, RECORD_BYTES));
      } else {
        write(Way.valueOf(arguments[0]), 0, true);
        write(Way.valueOf(arguments[0]), RECORD_BYTES, false);
        Thread.sleep(Long.MAX_VALUE);
      }
    }

    static String state(byte[] all, int at) {
      long kept = IntStream.range(at, at + RECORD_BYTES).filter(i -> all[i] == 'x').count();
      return kept == 0 ? "lost" : kept == RECORD_BYTES ? "whole" : "torn";
    }

    static void write(Way way, int at, boolean syncs) throws Exception {
      byte[] data = "x".repeat(RECORD_BYTES).getBytes(StandardCharsets.UTF_8);
      Flushable sync =
          switch (way) {
            case STREAM -> {
              FileOutputStream out = new FileOutputStream("log", true);
              out.write(data);
              yield out.getFD()::sync;
            }
            case SYNCHRONOUS -> {
              RandomAccessFile file = new RandomAccessFile("log", syncs ? "rwd" : "rw");
              file.seek(at);
              file.write(data);
              yield () -> {};
            }
            case CHANNEL -> {
              FileChannel channel = FileProbes.open("log");
              channel.write(ByteBuffer.wrap(data), at);
              yield () -> channel.force(false);
            }
            case ASYNCHRONOUS -> {
              var channel =
                  AsynchronousFileChannel.open(
                      Path.of("log"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
              channel.write(ByteBuffer.wrap(data), at).get();
              yield () -> channel.force(true);
            }
            case MAPPED -> {
              MappedByteBuffer mapped =
                  FileProbes.open("log").map(FileChannel.MapMode.READ_WRITE, 0, 1 << 18);
              mapped.put(at, data);
              yield mapped::force;
            }
          };
      if (syncs) {
        sync.flush();
      }
    }
  }

  @Tag("incident")
  @ParameterizedTest
  @EnumSource
  void crashLosesOrTearsOnlyTheUnsyncedRecord(Way way) {
    RunResult result =
        run(
            JvmProgram.of("app", HOSTS).main(Writer.class, way.name()),
            new Fault.Crash(ALL, ofSeconds(1)));

    assertThat(printed)
        .hasSize(HOSTS)
        .contains("whole lost", "whole torn")
        .isSubsetOf("whole lost", "whole torn", "whole whole");
    assertThat(result.recording().journal().toString())
        .contains(ResourceMetrics.WRITES_LOST_EVENT, "/log");
  }

  @ParameterizedTest
  @EnumSource
  void killLosesNothing(Way way) {
    run(
        JvmProgram.of("app", 1).main(Writer.class, way.name()),
        new Fault.Crash(Target.of("app-1/app"), ofSeconds(1)));

    assertThat(printed).containsExactly("whole whole");
  }

  static final class Restarted {
    public static void main(String[] arguments) throws Exception {
      System.out.println(
          "> "
              + Stream.of(new File("/opt").list()).sorted().toList()
              + Files.readString(Path.of("opt/id")));
      new File("/opt/once").deleteOnExit();
      Thread.sleep(3000);
      System.exit(1);
    }
  }

  @Test
  void givenFilesAreSafeAndInstalledOnceAndOnlyAnExitDeletesOne() {
    run(
        JvmProgram.of("app", 1)
            .main(Restarted.class)
            .file("opt/id", "{number}")
            .file("/opt/once", ""),
        new Fault.Crash(ALL, ofSeconds(1)));

    assertThat(printed).containsExactly("[id, once]1", "[id, once]1", "[id]1");
  }

  static void listAndCreate() throws Exception {
    System.out.println(String.join("", new File("/opt").list()));
    Files.createDirectories(Path.of("/opt/z"));
    Thread.sleep(Long.MAX_VALUE);
  }

  static void listClassPath() throws Exception {
    Path folder = Path.of(FileFaultsScenarioTest.class.getResource("").toURI());
    try (Stream<Path> files = Files.list(folder)) {
      List<String> names = files.map(file -> file.getFileName().toString()).toList();
      System.out.printf(
          "sorted: %s, alike: %s%n",
          names.equals(names.stream().sorted().toList()),
          names.equals(List.of(folder.toFile().list())));
    }
  }

  @Test
  void foldersOfTheClassPathAreNotSortedEither() {
    assertThat(Programs.log(Programs.of(1, getClass(), "listClassPath")))
        .anyMatch(line -> line.endsWith("sorted: false, alike: true"));
  }

  @Test
  void eachHostListsInItsOwnLastingOrder() {
    JvmProgram program = Programs.of(2, getClass(), "listAndCreate");
    for (char name = 'a'; name < 'k'; name++) {
      program = program.file("/opt/" + name, "");
    }
    List<String> orders =
        Programs.log(program, "{at: 9s, action: crash, target: app, duration: 1s}").stream()
            .filter(line -> line.matches(".* [a-jz]{10,}"))
            .map(line -> line.replaceAll(".* |z", ""))
            .toList();

    assertThat(orders).hasSize(4).doesNotContain("abcdefghij");
    assertThat(orders.stream().distinct()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"0s, 1h, true", "2s, 1h, true", "2s, 1s, false"})
  void stalledDiskMakesNothingSafeByAge(String at, String latency, boolean loses) {
    RunResult run =
        Programs.emulation(
                Programs.of(HOSTS, getClass(), "listAndCreate")
                    .file("/opt/a", "")
                    .classes(JvmConfig.Classes.SHARED),
                "{at: %s, action: disk, target: app, latency: %s}".formatted(at, latency),
                "{at: 50s, action: crash, target: app}")
            .run();

    assertThat(run.end().failure()).isNull();
    assertThat(run.recording().journal().toString().contains("/opt/z")).isEqualTo(loses);
  }

  /** Prints the milliseconds of a synchronous write, or its error: before, in and after a fault. */
  static final class Appender {
    public static void main(String[] arguments) throws Exception {
      for (int i = 0; i < 3; i++) {
        long start = System.nanoTime();
        try {
          Files.write(
              Path.of("log"),
              new byte[40 << 10],
              StandardOpenOption.CREATE,
              StandardOpenOption.APPEND,
              StandardOpenOption.SYNC);
          System.out.println("> " + Duration.ofNanos(System.nanoTime() - start).toMillis());
        } catch (IOException failure) {
          System.out.println(
              "> " + failure.getMessage() + " at " + new File("log").length() / 1024);
        }
        Thread.sleep(3000);
      }
    }
  }

  /** Files.write takes five steps of 8 KiB here, each with a sync of 2 ms. */
  @Test
  void slowDiskDelaysEachSync() {
    run(
        JvmProgram.of("app", 1).main(Appender.class),
        new Fault.Disk(ALL, Duration.ofMillis(100), ofSeconds(3)));

    assertThat(printed).containsExactly("10", "510", "10");
  }

  /** The three folders of a new host take 12 KiB. */
  @Test
  void fullDiskTakesOnlyWhatFits() {
    run(
        JvmProgram.of("app", 1).main(Appender.class).diskSpace(Size.parse("64Ki")),
        new DiskSpaceFault.Fill(ALL, Size.parse("1Mi"), null, ofSeconds(3)));

    assertThat(printed)
        .containsExactly("10", "No space left on device at 40", "No space left on device at 52");
  }

  /** Publishes snapshots by renaming them, and checks all of them at its start. */
  static final class Snapshots {
    public static void main(String[] arguments) throws Exception {
      for (int i = 0; true; i++) {
        Path done = Path.of("snapshot-" + i);
        if (Files.exists(done)) {
          if (Files.size(done) == 0) {
            throw new AssertionError(done + " is empty");
          }
          continue;
        }
        try (FileChannel file =
            FileProbes.open(arguments[0].equals("inPlace") ? done.toString() : "next")) {
          file.write(ByteBuffer.allocate(1));
          if (arguments[0].equals("synced")) {
            file.force(false);
          }
        }
        new File("next").renameTo(done.toFile());
        Thread.sleep(1000);
      }
    }
  }

  private static Emulation snapshots(String way) {
    return Emulation.of(
        Scenario.named("snapshots")
            .duration(ofSeconds(40))
            .entry(JvmProgram.of("app", 1).main(Snapshots.class, way).entry()));
  }

  @Test
  @Tag("incident")
  void searchFindsAMissingSync() {
    try (Emulation unsynced = snapshots("unsynced");
        Emulation synced = snapshots("synced")) {
      assertThat(assertThat(unsynced).under(FaultKind.crashes()).failsIn(20).violated())
          .isEqualTo("assertions");
      assertThat(unsynced).under(FaultKind.kills()).holdsIn(20);
      assertThat(synced).under(FaultKind.crashes()).holdsIn(20);
    }
  }

  @Test
  @Tag("incident")
  void killFallsBetweenTwoCallsAndReplays() {
    try (Emulation inPlace = snapshots("inPlace")) {
      Counterexample found = assertThat(inPlace).under(FaultKind.kills()).failsIn(50);

      assertThat(found.faults()).singleElement().asString().contains("afterEffects");
      assertThatThrownBy(
              () ->
                  assertThat(inPlace)
                      .under(FaultKind.kills())
                      .holdsWith(found.seed(), found.faults().get(0)))
          .rootCause()
          .hasMessageContaining("is empty");
    }
  }
}
