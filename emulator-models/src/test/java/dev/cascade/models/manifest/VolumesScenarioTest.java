package dev.cascade.models.manifest;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The containers of a pod get the volumes of their manifest. */
@EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
@Slow
class VolumesScenarioTest {
  private static final Path KEEPER = Path.of("src/test/resources/manifests/keeper.yaml");

  /** Answers the worker's log through one mount of the volume, and tries to write to the other. */
  public static final class Reader {
    private Reader() {}

    public static void main(String[] arguments) throws Exception {
      Thread.sleep(2_000);
      Files.writeString(
          Path.of("/out/seen"), "the reader saw " + Files.readString(Path.of("/in/logs/first")));
      System.out.println("the key has " + Files.size(Path.of("/in/key")) + " bytes");
      try {
        Files.writeString(Path.of("/in/answers/more"), "");
      } catch (IOException refused) {
        System.out.println(refused.getMessage());
      }
      Thread.sleep(99_000);
    }
  }

  @Test
  void anEmptyDirIsSharedAndOutlastsARestartAndTheOtherVolumesAreReadOnly() {
    Deployment worker =
        Deployment.fromManifest("src/test/resources/manifests/volumes.yaml")
            .image("shell", LinuxProgram.of("shell", 1))
            .image("reader", JvmProgram.of("reader", 1).main(Reader.class));

    RunResult run =
        Emulation.of(
                Scenario.named("volumes").duration(Duration.ofSeconds(30)).entry(worker.entry()))
            .run();

    assertThat(run.end().failure()).isNull();
    assertThat(String.join("\n", run.recording().log()))
        .containsSubsequence(
            "in /usr/share: worker logs",
            "777 /work",
            "550 /opt/tools/work",
            "400 key",
            "/opt/tools/new': Read-only file system",
            "/opt/tools/work': Read-only file system",
            "'key': Read-only file system",
            "'key': Device or resource busy",
            "Invalid cross-device link",
            " moved",
            "the key has 0 bytes",
            "/in/answers/more: Read-only file system",
            "starts: 2, own files: 0",
            "the reader saw hello",
            " /work");
  }

  private static String logOf(Deployment keeper, int seconds, String... steps) {
    RunResult run =
        Emulation.of(
                Scenario.named("volumes")
                    .duration(Duration.ofSeconds(seconds))
                    .entry(keeper.entry()))
            .with(DrawnSteps.adding(List.of(steps)))
            .run();
    assertThat(run.end().failure()).isNull();
    return String.join("\n", run.recording().log());
  }

  @Test
  void anEmptyDirOnDiskOutlastsACrashWithItsSyncedWrites() {
    String script =
        """
        if [ -e /disk/one ]; then
          echo "disk: $(cat /disk/one /disk/all), memory: $(ls /memory)"
          [ "$(cat /disk/late* | wc -l)" -lt 9 ] && echo some late writes are lost
        else
          printf all > /disk/all; touch /memory/own; rm /memory/given; sync
          printf one > /disk/one; sync /disk/one
          for n in 1 2 3 4 5 6 7 8 9; do echo > /disk/late$n; done
        fi
        sleep 99
        """;
    Deployment keeper =
        Deployment.fromManifest(KEEPER.toString())
            .image("keeper", LinuxProgram.of("keeper", 1).script(script).file("/memory/given", ""));

    assertThat(logOf(keeper, 30, "{at: 2s, action: crash, target: cluster, duration: 2s}"))
        .contains("disk: oneall, memory: given", "some late writes are lost");
  }

  /** Describes the volumes, and fills the one in memory. */
  public static final class Filler {
    private Filler() {}

    public static void main(String[] arguments) throws Exception {
      Path file = Files.createFile(Path.of("/memory/file"));
      FileStore store = Files.getFileStore(file);
      System.out.println("group " + Files.getAttribute(file, "unix:gid"));
      System.out.println(store.type() + " " + store.getTotalSpace());
      try {
        Files.setPosixFilePermissions(Path.of("/disk"), Set.of());
      } catch (IOException denied) {
        System.out.println(denied.getMessage());
      }
      try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
        Thread.sleep(1_000);
        long before = System.nanoTime();
        channel.map(MapMode.READ_WRITE, 0, 1).force();
        channel.force(true);
        System.out.println("seconds " + (System.nanoTime() - before) / 1_000_000_000);
        Files.write(file, new byte[2 << 20]);
      } catch (IOException full) {
        System.out.println(full.getMessage() + " at " + Files.size(file));
      }
      Thread.sleep(99_000);
    }
  }

  private static Deployment keeperWith(Path folder, int user, String size) throws IOException {
    String manifest =
        Files.readString(KEEPER)
            .replace("runAsGroup: 999", "fsGroup: 1000680000")
            .replace("Memory}", "Memory, sizeLimit: %s}".formatted(size))
            .replace("runAsUser: 999", "runAsUser: " + user);
    return Deployment.fromManifest(
        Files.writeString(folder.resolve("a.yaml"), manifest).toString());
  }

  @Test
  void anEmptyDirHasItsGroupAndOneInMemoryIgnoresTheDisk(@TempDir Path folder) throws IOException {
    String script =
        """
        mkdir /disk/inner; echo a > /disk/inner/file; sed -i s/a/b/ /disk/inner/file
        echo > /tmp/own; chgrp 1000680000 /tmp/own; touch /disk
        stat -c '%n %a %u %g' /disk /memory /disk/inner /disk/inner/file /tmp/own
        id -G; chmod 700 /disk; sleep 1
        grep memory /proc/mounts; stat -f -c '%T %b %a' /memory
        before=$(date +%s); echo a > /memory/file; sync /memory/file /memory
        echo seconds $(($(date +%s) - before))
        head -c 2M /dev/zero > /memory/file; wc -c /memory/file
        rm /memory/file; echo a > /memory/file && echo has room again
        sleep 99
        """;
    Deployment keeper = keeperWith(folder, 999, "1Mi");
    String slow = "{at: 500ms, action: disk, target: cluster, latency: 3s, duration: 9s}";

    assertThat(logOf(keeper.image("keeper", LinuxProgram.of("keeper", 1).script(script)), 2, slow))
        .containsSubsequence(
            "/disk 2777 0 1000680000",
            "/memory 3777 0 1000680000",
            "/disk/inner 2755 1000 1000680000",
            "/disk/inner/file 644 1000 1000680000",
            "/tmp/own 644 1000 1000680000",
            "1000 1000680000",
            "'/disk': Operation not permitted",
            "tmpfs /memory tmpfs",
            "tmpfs 256 256",
            "seconds 0",
            "No space left on device",
            "1048576 /memory/file",
            "has room again")
        .containsOnlyOnce("not permitted");
    assertThat(
            logOf(keeper.image("keeper", JvmProgram.of("keeper", 1).main(Filler.class)), 2, slow))
        .containsSubsequence(
            "group 1000680000",
            "tmpfs 1048576",
            "/disk: Operation not permitted",
            "seconds 0",
            "No space left on device at 1048576");
  }

  @Test
  void anEmptyDirInMemoryTakesNoSpaceOfTheDiskButOfTheMemoryLimit(@TempDir Path folder)
      throws IOException {
    String script =
        """
        free() { stat -f -c %a /disk; }; before=$(free)
        chmod 700 /disk && head -c 64K /dev/zero > /memory/a && echo took $((before - $(free)))
        head -c 7M /dev/zero > /memory/a
        """;
    Deployment keeper =
        keeperWith(folder, 0, "8Mi")
            .with("resources: {limits: {memory: 6Mi}}")
            .image("keeper", LinuxProgram.of("keeper", 1).script(script));

    RunResult run =
        Emulation.of(
                Scenario.named("volumes").duration(Duration.ofSeconds(1)).entry(keeper.entry()))
            .run();

    assertThat(run.recording().log()).anyMatch(line -> line.endsWith("took 0"));
    assertThat(String.valueOf(run.end().failure())).contains("more than its memory limit");
  }

  @Test
  void anEmptyDirOnTheDiskThatExceedsItsSizeLimitRefusesTheRun(@TempDir Path folder)
      throws IOException {
    String script =
        """
        for i in 1 2; do rm -f /disk/a; head -c 900K /dev/zero > /disk/a; done
        ln /disk/a /disk/link
        for i in 1 2; do head -c 100K /dev/zero > /disk/b; done
        sleep 0.1; echo fits; sleep 0.1
        head -c 200K /dev/zero > /disk/b; sleep 9
        """;

    assertFitsAndThenExceeds(folder, script);
  }

  @Test
  void aNamelessFileCountsForTheSizeLimitOnceItHasAName(@TempDir Path folder) throws IOException {
    String script =
        """
        perl -e 'sysopen F, "/disk", 020200001 or die $!; syswrite F, "x" x 2**21; sleep 1; $| = 1; print "fits\\n";
          @paths = ("/proc/self/fd/" . fileno F, "/disk/a");
          syscall 265, -100, $paths[0], -100, $paths[1], 0x400 and die $!; sleep 9'
        """;

    assertFitsAndThenExceeds(folder, script);
  }

  private static void assertFitsAndThenExceeds(Path folder, String script) throws IOException {
    String manifest =
        Files.readString(KEEPER).replace("emptyDir: {}", "emptyDir: {sizeLimit: 1Mi}");
    Deployment keeper =
        Deployment.fromManifest(Files.writeString(folder.resolve("a.yaml"), manifest).toString())
            .image("keeper", LinuxProgram.of("keeper", 1).script(script));

    RunResult run =
        Emulation.of(
                Scenario.named("volumes").duration(Duration.ofSeconds(3)).entry(keeper.entry()))
            .run();

    assertThat(run.recording().log()).anyMatch(line -> line.endsWith("fits"));
    assertThat(String.valueOf(run.end().failure())).contains("(disk) exceeds its sizeLimit");
  }

  private static Deployment sharing(Path folder, String variable) throws IOException {
    String manifest =
        """
        kind: Deployment
        metadata: {name: pair}
        spec:
          template:
            spec:
              volumes:
                - {name: shm, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
                - {name: logs, emptyDir: {}}
              containers:
                - name: writer
                  image: writer
                  env: [{name: POD, %s}]
                  volumeMounts:
                    - {name: shm, mountPath: /dev/shm}
                    - {name: logs, mountPath: /logs, subPathExpr: of/$(POD)}
                - name: reader
                  image: reader
                  volumeMounts: [{name: shm, mountPath: /dev/shm}, {name: logs, mountPath: /all}]
        """
            .formatted(variable);
    return Deployment.fromManifest(
        Files.writeString(folder.resolve("a.yaml"), manifest).toString());
  }

  private static final String POD_NAME = "valueFrom: {fieldRef: {fieldPath: metadata.name}}";

  @Test
  void anEmptyDirCanBeTheSharedMemoryAndHaveAFolderForEachPod(@TempDir Path folder)
      throws IOException {
    String writer =
        """
        [ -e /dev/shm/big ] && echo kept after a restart && sleep 99
        echo own log > /logs/a; head -c 2M /dev/zero > /dev/shm/big; sleep 2
        """;
    String reader = "sleep 1; wc -c /dev/shm/big; cat /all/of/$HOSTNAME/a; sleep 99";
    Deployment pair =
        sharing(folder, POD_NAME)
            .image("writer", LinuxProgram.of("writer", 1).script(writer))
            .image("reader", LinuxProgram.of("reader", 1).script(reader));

    assertThat(logOf(pair, 30))
        .containsSubsequence(
            "No space left on device", "1048576 /dev/shm/big", "own log", "kept after a restart");
  }

  @Test
  void aPodSharesItsOwnMemoryWithoutAVolume(@TempDir Path folder) throws IOException {
    String manifest =
        """
        kind: Deployment
        metadata: {name: pair}
        spec:
          template:
            spec:
              containers: [{name: writer, image: writer}, {name: reader, image: reader}]
        """;
    String writer =
        "[ -e /dev/shm/a ] && echo kept after a restart && sleep 99; echo shared > /dev/shm/a; sleep 2";
    String reader =
        """
        sleep 1; cd /dev/shm; cat a
        fallocate -l 40M b && fallocate -l 40M b && echo taken once
        truncate -s 40M c; fallocate -l 40M c
        fallocate -l 23M c && echo the rest fits
        rm b; fallocate -l 40M c && echo free again; sleep 99
        """;
    Deployment pair =
        Deployment.fromManifest(Files.writeString(folder.resolve("a.yaml"), manifest).toString())
            .image("writer", LinuxProgram.of("writer", 1).script(writer))
            .image("reader", LinuxProgram.of("reader", 1).script(reader));

    assertThat(logOf(pair, 30))
        .containsSubsequence(
            "shared",
            "taken once",
            "No space left on device",
            "the rest fits",
            "free again",
            "kept after a restart");
  }

  @Test
  @Tag("long")
  @EnabledIf("dev.cascade.models.linux.PythonWorkersScenarioTest#isAvailable")
  void pythonsWorkersUseSuchASharedMemory(@TempDir Path folder) throws IOException {
    String writer =
        "/usr/bin/python3 -c 'import multiprocessing as m; print(m.Pool(2).map(abs, [-1, -2]), m.Value(\"i\", 3).value)'; sleep 99";
    Deployment pair =
        sharing(folder, POD_NAME)
            .image("writer", LinuxProgram.of("writer", 1).script(writer))
            .image("reader", LinuxProgram.of("reader", 1).script("sleep 99"));

    assertThat(logOf(pair, 5)).contains("[1, 2] 3");
  }

  @Test
  void aSubPathThatWouldShowAVariableIsRefused(@TempDir Path folder) throws IOException {
    Deployment pair =
        sharing(folder, "value: sesame")
            .image("writer", LinuxProgram.of("writer", 1).script("true"))
            .image("reader", LinuxProgram.of("reader", 1).script("true"));

    assertThatThrownBy(pair::entry)
        .hasMessageContaining("only variables with the pod's name")
        .hasMessageNotContaining("sesame");
  }

  /** Reads its key, as the root of an emulated JVM. */
  public static final class KeyReader {
    private KeyReader() {}

    public static void main(String[] arguments) throws Exception {
      try {
        System.out.println("read " + Files.readAllBytes(Path.of("/keys/key")).length);
      } catch (AccessDeniedException denied) {
        System.out.println("Permission denied");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"runAsGroup, Permission denied, 400 0 0", "fsGroup, read 6, 440 0 999"})
  void anotherUserThanRootNeedsAnFsGroupToReadAPrivateFile(
      String field, String outcome, String status, @TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("keeper.yaml"), Files.readString(KEEPER).replace("runAsGroup", field));
    Deployment keeper = Deployment.fromManifest(file.toString());
    String script = "stat -c '%a %u %g' /keys/key; echo read $(wc -c < /keys/key)";

    assertThat(logOf(keeper.image("keeper", LinuxProgram.of("keeper", 1).script(script)), 1))
        .contains(status, outcome);
    assertThat(logOf(keeper.image("keeper", JvmProgram.of("keeper", 1).main(KeyReader.class)), 1))
        .contains(outcome);
  }

  @Test
  void rootReadsAFileWhoseModeLeavesItsOwnerOut(@TempDir Path folder) throws IOException {
    String manifest =
        Files.readString(KEEPER)
            .replaceFirst("runAsUser: \\d+", "runAsUser: 0")
            .replace("0400", "0040");
    String script = "stat -c '%a %u %g' /keys/key; echo read $(wc -c < /keys/key)";
    Deployment keeper =
        Deployment.fromManifest(Files.writeString(folder.resolve("a.yaml"), manifest).toString())
            .image("keeper", LinuxProgram.of("keeper", 1).script(script));

    assertThat(logOf(keeper, 1)).contains("40 0 0", "read 6");
  }

  @Test
  void aLockThatTwoContainersShareIsRefused() {
    Deployment worker =
        Deployment.fromManifest("src/test/resources/manifests/volumes.yaml")
            .image(
                "shell",
                LinuxProgram.of("shell", 1).script("sleep 1; flock /work/answers/lock true"))
            .image("reader", LinuxProgram.of("reader", 1).script("flock /out/lock sleep 9"));

    RunResult run =
        Emulation.of(
                Scenario.named("volumes").duration(Duration.ofSeconds(3)).entry(worker.entry()))
            .run();

    assertThat(String.valueOf(run.end().failure())).contains("share a lock", "/work/answers/lock");
  }
}
