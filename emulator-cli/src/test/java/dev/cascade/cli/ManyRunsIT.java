package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two JVMs that share many runs print what one prints, even if the other is killed meanwhile. */
class ManyRunsIT {
  @TempDir private Path folder;
  private Cli cli;

  @BeforeEach
  void prepare() {
    cli = new Cli(folder);
  }

  /** Folders are named by the time of day. */
  private static String timeless(String text) {
    return text.replaceAll("\\d{8}T\\d{6}", "TIME");
  }

  /** The measured series of all runs that were kept, by seed and variant; removes the folders. */
  private Map<String, String> series() throws IOException {
    Map<String, String> series = new TreeMap<>();
    try (Stream<Path> runs = Files.list(cli.runs().resolve("queue"))) {
      for (Path run : runs.filter(Files::isDirectory).toList()) {
        Path file = run.resolve("metrics.om");
        if (!Files.isSymbolicLink(run)) {
          series.put(timeless(run.getFileName().toString()), Files.readString(file));
        }
      }
    }
    Files.move(cli.runs(), folder.resolve("runs-" + series.hashCode() + "-" + System.nanoTime()));
    return series;
  }

  @Tag("long")
  @Test
  void compareOverTwoJvmsPrintsAndKeepsTheSame() throws IOException {
    String[] compare = {"compare", cli.queue(), "--seeds", "1..4", "-q", "--no-report"};
    Cli.Said one = cli.keeping(compare);
    Map<String, String> seriesOfOne = series();
    Cli.Said two = cli.keeping(with(compare, "--jvms", "2"));

    assertThat(one.out()).contains("violated 4/4", "verdict");
    assertThat(timeless(two.out())).isEqualTo(timeless(one.out()));
    assertThat(two.code()).isEqualTo(one.code());
    assertThat(series()).isEqualTo(seriesOfOne).hasSize(8);
  }

  @Tag("long")
  @Test
  void aKilledWorkerChangesNothing() {
    String[] sweep = {
      "sweep", cli.queue(), "--set", "configuration.rate=2/s..9/s:1/s", "--measure", "p50_seconds"
    };
    Cli.Said one = cli.keeping(with(sweep, "--no-report"));
    StringWriter out = new StringWriter();
    KillingWriter err = new KillingWriter("10 of 40 runs done");

    int code =
        CascadeMain.execute(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            with(sweep, "--no-report", "--jvms", "2", "-v", "--out", cli.runs().toString()));

    assertThat(err.toString()).contains("has ended.", "40 of 40 runs done");
    assertThat(timeless(out.toString())).isEqualTo(timeless(one.out()));
    assertThat(code).isEqualTo(one.code());
  }

  private static String[] with(String[] arguments, String... more) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of(more));
    return all.toArray(String[]::new);
  }

  /** Kills the JVMs that this one has started, once a text was written. */
  private static final class KillingWriter extends StringWriter {
    private final String trigger;
    private boolean hasKilled;

    KillingWriter(String trigger) {
      this.trigger = trigger;
    }

    @Override
    public void write(char[] text, int offset, int length) {
      write(new String(text, offset, length), 0, length);
    }

    @Override
    public void write(String text, int offset, int length) {
      super.write(text, offset, length);
      if (!hasKilled && text.contains(trigger)) {
        hasKilled = true;
        ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
      }
    }
  }
}
