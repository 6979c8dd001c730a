package dev.cascade.models.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** The containers of a pod get the volumes of their manifest. */
@EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
@Slow
class VolumesScenarioTest {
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
