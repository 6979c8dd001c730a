package dev.cascade.models.linux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.linux.LinuxPlatform;
import dev.cascade.oci.ImageStore;
import dev.cascade.oci.LayerCache;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Gives a class the images of linux/small-image.sh by their names, and a cache of its own. */
public final class SmallImage implements BeforeAllCallback, AfterAllCallback {
  private static final Path FOLDER =
      Path.of("target", "small-image-" + ProcessHandle.current().pid()).toAbsolutePath();

  public static boolean isAvailable() {
    return LinuxPlatform.refusal().isEmpty()
        && Stream.of("perl", "setpriv", "ldd")
            .allMatch(name -> Files.isExecutable(Path.of("/usr/bin", name)));
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
    if (Files.notExists(FOLDER)) {
      Process build =
          new ProcessBuilder("sh", "-ec", LinuxCallsScenarioTest.resource("small-image.sh"))
              .directory(Files.createDirectories(FOLDER).toFile())
              .redirectErrorStream(true)
              .start();
      String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(build.waitFor()).as(output).isZero();
    }
    System.setProperty(ImageStore.PROPERTY, FOLDER.resolve("images.tar").toString());
    System.setProperty(LayerCache.FOLDER_PROPERTY, FOLDER.resolve("cache").toString());
  }

  @Override
  public void afterAll(ExtensionContext context) {
    System.clearProperty(ImageStore.PROPERTY);
    System.clearProperty(LayerCache.FOLDER_PROPERTY);
  }

  /** Returns the lines that the programs of a run have printed. */
  public static List<String> linesOf(Emulation emulation, String... steps) {
    RunResult run = emulation.with(DrawnSteps.adding(List.of(steps))).run();
    assertThat(run.end().failure()).isNull();
    return run.recording().log().stream()
        .filter(line -> !line.contains("==="))
        .map(line -> line.strip().replaceFirst("\\S+ \\S+ ?", ""))
        .toList();
  }
}
