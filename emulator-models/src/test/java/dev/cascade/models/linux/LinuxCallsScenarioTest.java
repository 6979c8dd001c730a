package dev.cascade.models.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.RunFailure;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.linux.LinuxPlatform;
import dev.cascade.linux.kernel.Command;
import dev.cascade.linux.ptrace.Footprint;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.Size;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.schedule.Schedule;
import dev.cascade.study.explore.Search;
import dev.cascade.testkit.EmulationAssertions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A system call has the result that it has on the real Linux, or ends the run without a verdict.
 */
@EnabledIf("isAvailable")
@Tag("incident")
class LinuxCallsScenarioTest {
  private static final String PERL = "/usr/bin/perl";
  private static final Map<String, String> ENVIRONMENT = Map.of("PATH", "/usr/bin:/bin");

  private final List<String> lines = new ArrayList<>();

  static boolean isAvailable() {
    return Files.isExecutable(Path.of(PERL)) && LinuxPlatform.refusal().isEmpty();
  }

  static String resource(String name) {
    try (InputStream in = LinuxCallsScenarioTest.class.getResourceAsStream("/linux/" + name)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  static Command perl(String script, String... software) {
    return new Command(
        List.of(PERL, "-e", resource("prelude.pl") + "#line 1\n" + script),
        ENVIRONMENT,
        List.of(software),
        2);
  }

  private Emulation emulation(Command command, int hosts, @Nullable DiskSpace space) {
    return Emulation.of(
        Scenario.named("linux")
            .duration(Duration.ofMinutes(2))
            .entry(
                "box",
                new CommandModel(command, lines::add),
                new CommandModel.Config(space),
                hosts));
  }

  private List<String> linesOf(Emulation emulation) {
    lines.clear();
    assertThat(emulation.run().end().failure()).isNull();
    return List.copyOf(lines);
  }

  private List<String> linesOf(Command command) {
    return linesOf(emulation(command, 1, null));
  }

  static List<String> realLinesOf(Command command, Path folder)
      throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(command.arguments())
            .directory(Files.createDirectory(folder.resolve("work")).toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().clear();
    builder.environment().putAll(command.environment());
    Process process = builder.start();
    try {
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    return Files.readAllLines(output, StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "files",
        "servers",
        "processes",
        "proc",
        "signals",
        "polls",
        "clocks",
        "sockets",
        "memory",
        "mappings",
        "shared-memory",
        "handles",
        "jobs",
        "locks",
        "named-pipes",
        "inotify"
      })
  void probesPrintTheSameAsOnTheRealLinux(String group, @TempDir Path folder)
      throws IOException, InterruptedException {
    String script = resource(group + ".pl");
    List<String> real = realLinesOf(perl(script), folder);

    assertThat(real)
        .hasSize((int) script.lines().filter(line -> line.startsWith("probe ")).count())
        .noneMatch(line -> line.contains("BROKEN"));
    assertThat(linesOf(perl(script))).containsExactlyElementsOf(real);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          semget       | call(64, 0, 1, 0600)
          mknod        | call(133, 'a', S_IFSOCK + 0600, 0)
          fcntl        | fcntl(file('a'), 1024, F_WRLCK)
          setrlimit    | call(160, 9, pack('q2', 10, 10))
          setsockopt   | setsockopt(tcp(), 1, 42, 500)
          socket       | socket(my $s, AF_INET, SOCK_RAW, 1)
          sendmsg      | my @s = pair(); call(46, fileno $s[0], pack('x32 p q x8', my $c = pack('q i2', 16, 1, 2), 16), 0)
          recvfrom     | my @s = pair(); syswrite $s[1], 'a'; recv($s[0], my $b, 2, MSG_PEEK + MSG_WAITALL)
          mmap         | my $f = file('a', 'x'); truncate $f, 2**29; call(9, 0, 1, 3, 1, fileno $f, 0)
          mmap         | call(9, 1 << 32, 1, 1, 0x11, fileno(my $f = file('a', 'x')), 0)
          mremap       | call(25, call(9, 0, 1, 3, 0x21, -1, 0), 1, 9000, 1)
          read         | my $at = call(9, 0, 8192, 3, 0x22, -1, 0); call(11, $at + 4096, 1); poke($at + 4095, 'ab')
          openat       | open my $f, '+<', '/dev/ptmx'
          ftruncate    | open my $f, '>', '/dev/shm/a'; truncate $f, 2**40
          getdents64   | mkdir 'a'; file('a/b'); chmod 0400, 'a'; names('a')
          execve       | $ENV{OPENSSL_ia32cap} = 0; exec 'true'
          """)
  void unsupportedCallEndsTheRunWithItsProgramAndNoVerdict(String call, String script) {
    RunResult run = emulation(perl(script + "; print 'survived'"), 1, null).run();

    assertThat(lines).isEmpty();
    assertThat(CannotEmulateException.caused(run.end().failure())).isTrue();
    assertThat(Objects.requireNonNull(run.end().failure()).message())
        .contains("The program (perl)", "(%s), which is not emulated".formatted(call));
  }

  /**
   * Eight processes touch 16 MiB each. The counting lasts longer than the pause between samples.
   */
  @Test
  void limitOfRealMemoryCoversAllProcessesAndCountsASharedPageOnce() {
    String script =
        """
        open my $zero, '<', '/dev/zero';
        for (['shared', 0x21, 1e7], ['private', 0x22, 1e12]) {
          my ($name, $flags, $count) = @$_;
          my $at = call(9, 0, 16 << 20, 3, $flags, -1, 0);
          child(sub { call(0, fileno $zero, $at, 16 << 20); sleep }) for 1 .. 8;
          sleep 1;
          1 while $count--;
          print "$name\\n";
        }
        """;
    RunFailure failure;
    System.setProperty(Footprint.PROPERTY, "100");
    try {
      failure = emulation(perl(script), 1, null).run().end().failure();
    } finally {
      System.clearProperty(Footprint.PROPERTY);
    }

    assertThat(lines).containsExactly("shared");
    assertThat(CannotEmulateException.caused(failure)).isTrue();
    assertThat(Objects.requireNonNull(failure).message()).contains("over 100 MiB of real memory");
  }

  @Test
  void noChangeReachesARealFileThroughALink(@TempDir Path software) throws IOException {
    Path real = Files.writeString(software.resolve("real"), "kept");
    Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-rw-rw-"));
    FileTime modified = Files.getLastModifiedTime(real);
    String script =
        """
        symlink 'SOFTWARE/real', 'link';
        symlink 'SOFTWARE', 'folder';
        sysopen(my $f, 'link', O_RDONLY);
        my $shared = call(9, 0, 4, 1, 1, fileno $f, 0);
        poke(call(9, 0, 4, 3, 2, fileno $f, 0), 'lost');
        print "$_\\n" for text('link'),
          ok(open my $w, '>', 'link'), ok(open my $x, '>>', 'link'), ok(truncate 'link', 0),
          opens('link', O_RDONLY | O_TRUNC),
          ok(chmod 0600, 'link'), ok(chmod 0600, $f), ok(utime 1, 1, 'link'),
          ok(unlink 'folder/real'), ok(rename 'folder/real', 'moved'), ok(mkdir 'folder/new'),
          ok(link 'folder/real', 'hard'), ok(open my $y, '>', 'folder/new'),
          call(9, 0, 4, 3, 1, fileno $f, 0), call(10, $shared, 4, 3);
        """
            .replace("SOFTWARE", software.toString());

    List<String> results = linesOf(perl(script, software.toString()));

    assertThat(results).hasSize(15).startsWith("kept");
    assertThat(results.subList(1, 15)).isSubsetOf("EROFS", "EPERM", "EXDEV", "EACCES");
    assertThat(real).hasContent("kept");
    assertThat(Files.getLastModifiedTime(real)).isEqualTo(modified);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
        .isEqualTo("rw-rw-rw-");
    assertThat(software.toFile().list()).containsExactly("real");
  }

  /** The results are those of Linux with a read-only mount, on which mv relies to copy. */
  @Test
  void installedSoftwareIsAnotherReadOnlyFileSystem(@TempDir Path software) throws IOException {
    Files.writeString(software.resolve("real"), "");
    String script =
        """
        my $s = 'SOFTWARE';
        file('a');
        print join(' ', ok(rename "$s/real", 'b'), ok(rename 'a', "$s/b"), ok(rename "$s/no", 'b'),
          ok(rename "$s/real", "$s/b"), ok(rename "$s/no", "$s/b"), ok(link "$s/real", 'b'),
          ok(link 'a', "$s/b"), ok(link "$s/real", "$s/b"), call(87, "$s/no"), call(87, "$s/no/a"),
          ok(mkdir "$s/real"), ok(mkdir "$s/no/a")), "\\n";
        """
            .replace("SOFTWARE", software.toString());

    assertThat(linesOf(perl(script, software.toString())))
        .containsExactly(
            "EXDEV EXDEV EXDEV EROFS EROFS EXDEV EROFS EROFS EROFS ENOENT EEXIST ENOENT");
  }

  @Test
  void linkThatLeadsOutOfTheSoftwareShowsAsItsTarget(@TempDir Path folder) throws IOException {
    Path software = Files.createDirectory(folder.resolve("software"));
    Files.createSymbolicLink(software.resolve("out"), Files.writeString(folder.resolve("a"), "a"));
    Files.createSymbolicLink(software.resolve("in"), Path.of("out"));
    Files.createSymbolicLink(software.resolve("broken"), Path.of("missing"));
    String script =
        "chdir '%s'; print readlink($_) // error(), ' ', text($_), \"\\n\" for qw(out in broken)";

    assertThat(linesOf(perl(script.formatted(software), software.toString())))
        .containsExactly("EINVAL a", "out a", "missing ENOENT");
  }

  /** The results are those of ext4 with relatime, which a real machine need not have. */
  @Test
  void firstReadAfterAChangeSetsTheTimeOfAccess() {
    String script =
        """
        sub accessed { call(6, $_[0], my $s = "\\0" x 144); join '.', unpack 'x72 q2', $s }
        sub moves { my ($path, $read) = @_; map { my $old = accessed($path); nap(); $read->(); yes($old ne accessed($path)) } 1, 2 }
        my ($f) = map { file($_, 'x') } 'a', 'b', 'c';
        utime time + 50, time + 99, 'c';
        symlink 'b', $_ for 'l', 'm';
        print join(' ', moves('a', sub { call(9, 0, 1, 1, 2, fileno $f, 0) }), moves('b', sub { text('b') }),
          moves('c', sub { text('c') }), moves('l', sub { readlink 'l' }), moves('m', sub { stat 'm' }),
          moves('.', sub { names('.') })), "\\n";
        """;

    assertThat(linesOf(perl(script))).containsExactly("yes no yes no yes yes yes no yes no yes no");
  }

  /** The code pushes without end. A crash would be wrong, as the limit allows more. */
  @Test
  void stackBeyondItsRoomIsRefused() {
    String script = "call(160, 3, pack 'q2', -1, -1); (code('50 ebfd'))[1]->()";
    RunFailure failure = emulation(perl(script), 1, null).run().end().failure();

    assertThat(CannotEmulateException.caused(failure)).isTrue();
    assertThat(Objects.requireNonNull(failure).message()).contains("a stack of over 128 MiB");
  }

  /** A mapping keeps the inode of its file, or else the loader would take two libraries for one. */
  @Test
  void newFileGetsTheInodeOfADeletedOneAsOnExt4() {
    String script =
        """
        sub reuses { my $old = (stat(my $f = file('a', 'x')))[1]; $_[0]->($f); unlink 'a'; yes((stat file('a'))[1] == $old) }
        print join(' ', reuses(sub { close shift }), reuses(sub { }),
          reuses(sub { call(9, 0, 1, 1, 2, fileno $_[0], 0); close shift })), "\\n";
        """;

    assertThat(linesOf(perl(script))).containsExactly("yes no no");
  }

  @Test
  void seedPicksTheOrderOfEachListing(@TempDir Path software) throws IOException {
    for (int i = 10; i < 30; i++) {
      Files.createFile(software.resolve("" + i));
    }
    Command command =
        perl(
            """
            file($_), file("/dev/shm/$_") for 10 .. 29;
            opendir(D, $_), print join(' ', grep /\\d/, readdir D), "\\n" for '.', '/dev/shm', '%s';
            """
                .formatted(software),
            software.toString());
    List<String> listings = linesOf(command);

    assertThat(listings).hasSize(3).noneMatch(one -> one.startsWith("10 11 12 13"));
    assertThat(linesOf(emulation(command, 1, null).withSeed(2)))
        .doesNotContainAnyElementsOf(listings);
  }

  @Test
  void filesInMemoryNeedNoDiskAndEndWithTheirProgram() {
    String script =
        """
        put(my $full = file('a'), 'x' x 2**21);
        print join(' ', ok(mkdir '/dev/shm/d'), put(file('/dev/shm/d/a'), 'x' x 2**21)), "\\n";
        sleep;
        """;
    DiskSpace space = new DiskSpace(Size.parse("1Mi"), new Size(0));
    String kill = "{at: 5s, action: crash, target: box-1/box, duration: 1s}";

    assertThat(linesOf(emulation(perl(script), 1, space).with(DrawnSteps.adding(List.of(kill)))))
        .containsExactly("ok 2097152", "ok 2097152");
  }

  private List<String> outcomesAfterACrashOf(String target, int hosts) {
    String crash = "{at: 3500ms, action: crash, target: %s, duration: 1s}".formatted(target);
    Command command =
        new Command(List.of(PERL, "-e", resource("power-cut.pl")), ENVIRONMENT, List.of(), 1);
    return linesOf(emulation(command, hosts, null).with(DrawnSteps.adding(List.of(crash))));
  }

  /** The rules are those of docs/reference/test-kit/jvm-disk.md. */
  @Test
  void powerCutLosesOnlyWhatExt4CanLose() {
    List<String> rare = List.of("appended old1", "overwritten in part");

    assertThat(
            outcomesAfterACrashOf("box", 40).stream().filter(one -> !rare.contains(one)).distinct())
        .containsExactlyInAnyOrder(
            "synced new",
            "written-through new",
            "mapped-synced new",
            "mapped old",
            "mapped new",
            "unprotected-synced new",
            "unprotected old",
            "unprotected new",
            "replaced old",
            "replaced new",
            "created missing",
            "created empty",
            "created new",
            "deleted old",
            "deleted missing",
            "truncated old",
            "truncated empty",
            "appended old",
            "appended old12",
            "overwritten old",
            "overwritten new",
            "overwritten out of order");
  }

  /** The store comes 40 s after the program's last call on a file. Writeback takes 30 to 35 s. */
  @ParameterizedTest
  @Tag("long")
  @CsvSource({"60s, 'old,new'", "80s, new"})
  void storeIntoAMappingIsWrittenBackByItsOwnAge(String crashAt, String outcomes) {
    String script =
        """
        print(text('a'), "\\n"), exit if -e 'a';
        my $at = call(9, 0, 3, 3, 1, fileno(my $f = file('a', 'old')), 0);
        call(162);
        sleep 40;
        poke($at, 'new');
        sleep;
        """;
    String crash = "{at: %s, action: crash, target: box, duration: 1s}".formatted(crashAt);

    assertThat(linesOf(emulation(perl(script), 40, null).with(DrawnSteps.adding(List.of(crash)))))
        .containsOnly(outcomes.split(","));
  }

  @Test
  void killLosesNoWrite() {
    assertThat(outcomesAfterACrashOf("box-1/box", 1))
        .containsExactly(
            "synced new",
            "written-through new",
            "mapped-synced new",
            "mapped new",
            "unprotected-synced new",
            "unprotected new",
            "replaced new",
            "created new",
            "deleted missing",
            "truncated empty",
            "appended old12",
            "overwritten new");
  }

  @Test
  void fullDiskStoresWhatFitsAndThenFailsUntilAFileIsDeleted() {
    String script =
        """
        my $f = file('a');
        my $stored = syswrite $f, 'x' x 2**21;
        print "$_\\n" for yes($stored > 0 && $stored <= 2**20), put($f, 'x'), ok(mkdir 'b');
        unlink 'a';
        print put(file('c'), 'x'), "\\n";
        close $f;
        print put(file('c'), 'x'), "\\n";
        """;
    DiskSpace space = new DiskSpace(Size.parse("1Mi"), new Size(0));

    assertThat(linesOf(emulation(perl(script), 1, space)))
        .containsExactly("yes", "ENOSPC", "ENOSPC", "ENOSPC", "1");
  }

  /** Each process waits 20 s: four until a time on the wall clock, and two on other terms. */
  @ParameterizedTest
  @CsvSource({"10s, 10", "-10s, 30"})
  void waitForATimeOnTheWallClockFollowsItsSteps(String offset, int seconds) {
    String script =
        """
        sub wall { call(228, 0, my $now = "\\0" x 16); my ($s, $n) = unpack 'q2', $now; pack 'q2', $s + 20, $n }
        sub file_timer { call(286, my $d = call(283, 0, 0), $_[0], "\\0" x 16 . $_[1], 0); call(0, $d, my $n = 'x' x 8, 8) }
        my %waits = (
          sleep => sub { call(230, 0, 1, wall(), 0) },
          futex => sub { call(202, call(9, 0, 4, 3, 0x22, -1, 0), 265, 0, wall(), 0, -1) },
          timerfd => sub { file_timer(1, wall()) },
          timer => sub { $SIG{ALRM} = sub {}; call(222, 0, 0, my $id = 'x' x 4); call(223, 0, 1, "\\0" x 16 . wall(), 0); sleep },
          relative => sub { file_timer(0, pack 'q2', 20, 0) },
          steady => sub { call(230, 1, 1, pack('q2', now() + 20, now() * 1e9 % 1e9), 0) });
        for my $name (sort keys %waits) {
          child(sub { my $start = now(); $waits{$name}->(); printf "$name %.0f\\n", now() - $start });
        }
        1 while wait > 0;
        """;
    String step =
        "{at: 5s, action: clock, target: box, offset: %s, duration: 1m}".formatted(offset);

    assertThat(linesOf(emulation(perl(script), 1, null).with(DrawnSteps.adding(List.of(step)))))
        .containsExactlyInAnyOrder(
            "sleep " + seconds,
            "futex " + seconds,
            "timerfd " + seconds,
            "timer " + seconds,
            "relative 20",
            "steady 20");
  }

  /** Perl's time goes through the vDSO. The last wait begins before any fault. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | file('a', 'x'); now(); call(222, 0, 0, my $id = 'x' x 4)
          true  | my $now = time
          true  | call(228, 0, my $now = 'x' x 16)
          true  | call(230, 0, 1, pack('q2', 1, 0), 0)
          true  | call(230, 0, 1, pack('q2', 2e9, 0), 0)
          """)
  void clockSkewHasAnEffectOnlyIfTheProgramUsesTheWallClock(boolean hasEffect, String action) {
    Scenario scenario =
        emulation(perl("while (1) { %s; nap(1) }".formatted(action)), 1, null)
            .with(ScenarioPatch.EMPTY.set("survives", FaultSpace.of(FaultKind.clockSkew("box"))))
            .scenario();

    try (Runner runner = Runner.inCallingThread()) {
      var effects =
          new Search(scenario, Schedule.RANDOM, List.of(), null)
              .run(runner, new Search.Terms(1, 2, 1, () -> false, null), tally -> {})
              .coverage()
              .effects();

      assertThat(effects.values()).singleElement().matches(count -> (count > 0) == hasEffect);
    }
  }

  /** uWSGI asks for such a mutex, and takes a plain one if the kernel has none. */
  @Test
  void futexesWithPriorityInheritanceAreMissing() {
    String script = "print call(202, call(9, 0, 4, 3, 0x22, -1, 0), $_, 0, 0), qq(\\n) for 6 .. 8";

    assertThat(linesOf(perl(script))).containsExactly("ENOSYS", "ENOSYS", "ENOSYS");
  }

  /** At 1 µs a call, ten ticks would take 100,000 calls. */
  @Test
  void threadThatAwaitsTicksNeedsFewCalls() {
    String script =
        "my ($end, $calls) = call(100, 0) + 10; $calls++ while call(100, 0) < $end; print qq($calls\\n)";

    assertThat(Integer.parseInt(linesOf(perl(script)).get(0))).isLessThan(1000);
  }

  /** A call that stops takes 1 µs, and so does the second reading of the clock. */
  @Test
  void mprotectStopsOnlyToMakeASharedMappingWritable() {
    String script =
        """
        sub micros { my $start = now(); call(10, $_[0], 1, $_[1]) for 1 .. 10; sprintf '%.0f', (now() - $start) * 1e6 }
        my $shared = call(9, 0, 1, 1, 1, fileno(my $f = file('a', 'x')), 0);
        print join(' ', micros($shared, 3), micros($shared, 1), micros(call(9, 0, 1, 1, 0x22, -1, 0), 3),
          micros((call(12, 0) - 1) & ~4095, 3)), "\\n";
        """;

    assertThat(linesOf(perl(script))).containsExactly("11 1 1 1");
  }

  /** This is no probe, as tmpfs keeps such a store. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          call(74, fileno $f)              | xa..
          call(75, fileno $f)              | xa..
          call(26, $at, 8192, 4)           | xa..
          call(277, fileno $f, 0, 0, 7)    | xa..
          call(26, $at, 4096, 4)           | xabc
          call(26, $at, 8192, 1)           | xabc
          call(277, fileno $f, 0, 4096, 7) | xabc
          """)
  void syncOfTheLastPageClearsAStoreBeyondTheEndAsOnExt4(
      String sync, String expected, @TempDir Path folder) throws IOException, InterruptedException {
    Command command =
        perl(
            """
            my $at = call(9, 0, 8192, 3, 1, fileno(my $f = file('a', 'x' x 4099)), 0);
            poke($at + 4098, 'abc');
            %s;
            print peek($at + 4097, 4) =~ tr/\\0/./r, "\\n";
            """
                .formatted(sync));

    assertThat(linesOf(command)).containsExactly(expected);
    // A real writeback of a neighbor may reach the last page too.
    if (expected.endsWith(".") && Files.getFileStore(folder).type().equals("ext4")) {
      assertThat(realLinesOf(command, folder)).containsExactly(expected);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"call(162)", "nap(5), call(74, 0) for 1 .. 10"})
  void writebackClearsAStoreBeyondTheEnd(String wait) {
    String script =
        """
        my $at = call(9, 0, 1, 3, 1, fileno(my $f = file('a', 'x')), 0);
        call(74, fileno $f);
        poke($at + 1, 'y');
        print ord peek($at + 1, 1), "\\n";
        %s;
        print ord peek($at + 1, 1), "\\n";
        """;

    assertThat(linesOf(perl(script.formatted(wait)))).containsExactly("121", "0");
  }

  @Test
  void procShowsOnlyTheProgramsProcessesWithFixedSizes() {
    String script =
        """
        my $large = 'x' x 50_000_000;
        waitpid child(sub { }), 0;
        child(sub { sleep 9 });
        print join(' ', grep { /\\d/ } split /,/, names('/proc')), "\\n", text('/proc/self/statm');
        """;

    assertThat(linesOf(perl(script))).containsExactly("100 102", "16384 4096 0 0 0 4096 0");
  }

  /** PHP's opcode cache asks for both, and goes on without them. */
  @Test
  void onlyAPrivateMappingFindsRoomBelowTwoGibibytes() {
    String script =
        "print yes(call(9, 0, 1, 3, 0x62, -1, 0) =~ /^\\d{10}$/), call(9, 0, 1, 3, 0x61, -1, 0), qq(\\n)";

    assertThat(linesOf(perl(script))).containsExactly("yesENOMEM");
  }

  @Test
  void tickLastsFourMilliseconds() {
    assertThat(linesOf(perl("call(229, 6, my $t = 'x' x 16); print unpack('x8 q', $t), \"\\n\"")))
        .containsExactly("4000000");
  }

  /** MySQL measures the resolution of its clocks in this way. */
  @ParameterizedTest
  @ValueSource(strings = {"", "now();"})
  void millisecondSoonBeginsBetweenTwoReadings(String shift) {
    String script =
        """
        sub millis { call(96, my $time = "\\0" x 16, 0); int unpack('x8 q', $time) / 1000 }
        %s
        print yes(scalar grep { millis() != millis() } 1 .. 5000), "\\n";
        """
            .formatted(shift);

    assertThat(linesOf(perl(script))).containsExactly("yes");
  }

  /** The probes can compare only the loopback interface. */
  @Test
  void hostHasOneEthernetInterfaceAndNoDefaultRoute() {
    String script =
        resource("sockets.pl").replaceAll("(?m)^probe ", "0 and probe ")
            + """
            my (undef, $link) = entries(18, 32);
            my (undef, $address) = entries(22, 16);
            my $own = unpack 'H*', gethostbyname((POSIX::uname())[1]) . '';
            print s/$own/OWN/gr, "\\n" for "@$link{'head', 1 .. 4}", "@$address{'head', 1 .. 4}",
              join ' ', map { hex(substr $_->{head}, 5, 2) . ":$_->{1}" } entries(26, 24);
            """;

    assertThat(linesOf(perl(script)))
        .containsExactly(
            "16 00000100020000004310010000000000 0242OWN ffffffffffff 6574683000 dc050000",
            "20 0208800002000000 OWN OWN 6574683000 0affffff",
            "8:0a000000 32:OWN 32:0affffff 8:7f000000 32:7f000001 32:7fffffff");
  }

  @Test
  void featuresThatProgramsDoWithoutAreAbsent() {
    String script =
        """
        my ($s, $r, $w) = (tcp(), channel());
        print "$_\\n" for ok(setsockopt $s, 1, 29, 1), ok(getsockopt $s, 6, 30), ok(socket my $n, 16, SOCK_RAW, 9),
          call(275, fileno $s, 0, fileno $w, 0, 1, 0), call(72, fileno $w, 1031, 2 << 20);
        """;

    assertThat(linesOf(perl(script)))
        .containsExactly("ENOPROTOOPT", "ENOPROTOOPT", "EPROTONOSUPPORT", "EINVAL", "EPERM");
  }

  @Test
  void libcResolvesTheNamesOfHosts() {
    String script =
        """
        my $server = tcp();
        bind $server, pack_sockaddr_in(7000, INADDR_ANY);
        listen $server, 1;
        my $name = (POSIX::uname())[1];
        if ($name eq 'box-2') {
          accept my $client, $server;
          syswrite $client, $name;
          exit;
        }
        sleep 2;
        my (undef, $found) = Socket::getaddrinfo('box-2', 7000, {socktype => SOCK_STREAM});
        my ($error) = Socket::getaddrinfo('missing', 7000);
        connect my $client = tcp(), $found->{addr};
        print "$_\\n" for get($client), inet_ntoa(scalar gethostbyname 'localhost'),
          yes($error == Socket::EAI_NONAME);
        """;

    assertThat(linesOf(emulation(perl(script), 2, null)))
        .containsExactly("box-2", "127.0.0.1", "yes");
  }

  /**
   * The timeout is 5 s. For data it counts from the first retransmission, after 0.4 s. For probes
   * it counts from the peer's last packet, 2 s before the start, and replaces their count of one.
   * Timers are up to an eighth late.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          put($s, 'x')                                                          | 5.4 | 6.1
          setsockopt $s, 6, $_, 1 for 4 .. 6; setsockopt $s, 1, SO_KEEPALIVE, 1 | 3.0 | 3.4
          """)
  void userTimeoutEndsAConnectionToASilentHost(String action, double least, double most) {
    String script =
        """
        my $s = tcp();
        if ((POSIX::uname())[1] eq 'box-2') {
          bind $s, pack_sockaddr_in(7000, INADDR_ANY);
          listen $s, 1;
          sleep;
        }
        sleep 1;
        setsockopt $s, IPPROTO_TCP, 18, 5000;
        connect $s, pack_sockaddr_in(7000, scalar gethostbyname 'box-2');
        sleep 2;
        my $start = now();
        %s;
        print get($s), "\\n", now() - $start, "\\n";
        sleep;
        """
            .formatted(action);
    String cut = "{at: 2500ms, action: partition, target: box-2, duration: 1m}";

    List<String> results =
        linesOf(emulation(perl(script), 2, null).with(DrawnSteps.adding(List.of(cut))));

    assertThat(results).hasSize(2).startsWith("ETIMEDOUT");
    assertThat(Double.parseDouble(results.get(1))).isBetween(least, most);
  }

  @Test
  void seedFixesAddressesRandomBytesTimesAndTheOrderOfProcesses() {
    Command command =
        perl(
            """
            open my $device, '<', '/dev/urandom';
            call(318, my $random = 'x' x 8, 8, 0);
            my %hash = map { $_ => 1 } 'a' .. 'z';
            print join(' ', \\1, \\%hash, call(9, 0, 1, 3, 0x21, -1, 0), call(12, 0), $$), "\\n";
            print join(' ', unpack('H*', get($device, 8) . $random), rand, keys %hash), "\\n";
            for my $name (1 .. 4) { child(sub { print "$name ", now(), "\\n" for 1 .. 200 }) }
            1 while wait > 0;
            system 'date +%N; mktemp; ls -fi /tmp /etc';
            """);

    List<String> first = linesOf(command);

    assertThat(first).hasSizeGreaterThan(800);
    assertThat(linesOf(command)).isEqualTo(first);
    assertThat(linesOf(emulation(command, 1, null).withSeed(2)).get(1)).isNotEqualTo(first.get(1));
  }

  @Test
  void everyEnvironmentHidesTheRandomNumbersOfTheCpuFromOpenSsl() {
    assertThat(linesOf(perl("exec qw(env -i A=b env env)")))
        .containsExactly("A=b", "OPENSSL_ia32cap=~0x4000000000000000:~0x40000");
  }

  /** The machine code calls the constructor's part with the text "default", and then draws. */
  @Test
  void randomDeviceOfCppFollowsTheSeed(@TempDir Path folder)
      throws IOException, InterruptedException {
    String load = "my $library = DynaLoader::dl_load_file('libstdc++.so.6', 0) or die qq(none\\n);";
    assumeThat(realLinesOf(perl(load), folder)).doesNotContain("none");
    Command command =
        perl(
            load
                + """
            my ($init, $draw) = map { DynaLoader::dl_find_symbol($library, "_ZNSt13random_device$_") }
              '7_M_initERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE', '9_M_getvalEv';
            my $text = call(9, 0, 8192, 3, 0x22, -1, 0);
            poke($text, pack 'Q2 Z8', $text + 16, 7, 'default');
            my @words = map { unpack 'H*', pack 'Q', $_ } $text + 64, $text, $init, $text + 64, $draw, $text;
            (code(sprintf '53 48bf%s 48be%s 48b8%s ffd0 48bf%s 48b8%s ffd0 a3%s 5b c3', @words))[1]->();
            print unpack('L', peek($text, 4)), "\\n";
            """);
    List<String> first = linesOf(command);

    assertThat(first).singleElement().asString().containsOnlyDigits();
    assertThat(linesOf(command)).isEqualTo(first);
    assertThat(linesOf(emulation(command, 1, null).withSeed(2))).isNotEqualTo(first);
  }

  /** The number has a fixed length, so the trace is the same. */
  @ParameterizedTest
  @ValueSource(strings = {"print \"$number\\n\"", "put($client, $number)"})
  void searchFailsIfARandomNumberOfTheCpuReachesTheLogOrASocket(String use) throws IOException {
    assumeThat(Files.readString(Path.of("/proc/cpuinfo"))).contains(" rdrand");
    String script =
        """
        my ($at, $draw) = code('480fc7f0 488905f5000000 c3'); # rdrand rax; [start + 256] = rax; ret
        $draw->();
        my $number = unpack 'H*', peek($at + 256, 8);
        my ($server, $client) = (tcp(), tcp());
        listen $server, 1;
        connect $client, getsockname $server;
        %s;
        sleep;
        """
            .formatted(use);
    var search = EmulationAssertions.assertThat(emulation(perl(script), 1, null)).under();

    assertThat(catchThrowable(() -> search.holdsIn(1)))
        .message()
        .containsIgnoringWhitespaces("does not repeat: the bytes that it sends, stores or prints");
  }

  @Test
  void noProcessOrDescriptorOutlivesARefusedRun() throws IOException {
    Command command =
        perl(
            """
            open my $real, '<', $^X;
            get($real);
            open my $shared, '>', '/dev/shm/a';
            shmget(0, 1, 0600);
            call(9, 0, 1, 1, 2, fileno(my $mapped = file('a', 'x')), 0);
            child(sub { POSIX::setsid(); child(sub { sleep }); sleep });
            sleep 1;
            call(64, 0, 1, 0600);
            """);

    assertThat(emulation(command, 1, null).run().end().failure()).isNotNull();

    assertThat(ProcessHandle.current().descendants())
        .noneMatch(one -> one.info().command().orElse("").contains("perl"));
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
      assertThat(descriptors.map(LinuxCallsScenarioTest::targetOf))
          .noneMatch(target -> target.contains("memfd:cascade") || target.contains("perl"));
    }
  }

  private static String targetOf(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (IOException closed) {
      return "";
    }
  }
}
