package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Version;
import dev.cascade.run.folder.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run of this build is explained only while its folder gives the history that it recorded. */
class HistoryCheckTest {
  @TempDir private Path folder;
  private Cli cli;
  private Path run;

  @BeforeEach
  void run() {
    cli = new Cli(folder);
    cli.keeping("run", cli.queue(), "--duration", "30s", "--no-report", "--no-metric-files");
    run = cli.runs().resolve("queue/latest");
  }

  @Test
  void folderNamesTheBuildByItsSources() {
    assertThat(RunFolder.at(run).build()).isEqualTo(Version.of()).matches(".+\\+[0-9a-f]{10}");
  }

  @Test
  void acceptsANewComment() throws IOException {
    edit("scenario.yaml", "spec:", "# the crash of Monday\nspec:");

    assertThat(why().code()).isZero();
  }

  @Test
  void rejectsAnEditedPropertyThoughTheMessagesAreTheSame() throws IOException {
    edit("scenario.yaml", "< 3", "< 2");

    Cli.Said said = why();

    assertThat(said.code()).isEqualTo(1);
    assertThat(said.out()).isEmpty();
    assertThat(said.err()).contains("scenario.yaml was changed after the run");
  }

  @Test
  void rejectsAViolationThatTheRepeatDoesNotHave() throws IOException {
    edit("results.json", "\"firstViolation\" : 26", "\"firstViolation\" : 15");

    Cli.Said said = why();

    assertThat(said.code()).isEqualTo(1);
    assertThat(said.err()).contains("In the repeat, quick is not first violated at 15s.");
  }

  @Test
  void blamesNoOtherBuildForADifferenceWithinOne() throws IOException {
    edit("run.json", "\"seed\" : 42", "\"seed\" : 43");

    Cli.Said said = why();

    assertThat(said.code()).isEqualTo(1);
    assertThat(said.err())
        .contains("differs between 0s and 1s", "./cascade replay")
        .doesNotContain("scenario.yaml", "use the build");
  }

  private Cli.Said why() {
    return cli.call("why", run.toString(), "quick");
  }

  private void edit(String name, String before, String after) throws IOException {
    String text = Files.readString(run.resolve(name));
    assertThat(text).contains(before);
    Files.writeString(run.resolve(name), text.replace(before, after));
  }
}
