package dev.cascade.cli.live;

import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sessions for tests. */
final class Live {
  static final ModelCatalog CATALOG =
      ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());

  private static final Path SCENARIOS =
      Path.of("").toAbsolutePath().getParent().resolve("config").resolve("scenarios");
  private static final long PATIENCE_MILLIS = 1_000;

  private Live() {}

  /** A session of a shipped scenario, paused at its start. */
  static Session of(String name, String... settings) {
    return of(null, name, settings);
  }

  /** Creates the same session with an optional drill. */
  static Session of(@Nullable Drill drill, String name, String... settings) {
    ScenarioReader reader = new ScenarioReader(CATALOG);
    ScenarioFile file =
        reader.readToRun(
            ScenarioSource.file(SCENARIOS.resolve(name + ".yaml")), Overrides.set(settings));
    Session session = new Session(reader, file.text(), List.of(), 1, drill);
    session.start();
    return session;
  }

  /** Waits until the session is paused or its run has ended. */
  static void rest(Session session) throws InterruptedException {
    while (true) {
      long seen;
      synchronized (session) {
        if (!session.isPlaying() && !session.isReplaying()) {
          return;
        }
        seen = session.changes();
      }
      session.awaitChange(seen, PATIENCE_MILLIS);
    }
  }

  /** The trace hash of a run of a file, as {@code ./cascade run FILE} makes it. */
  static String hashOf(String file) {
    return Emulation.of(
            new ScenarioReader(CATALOG)
                .read(new ScenarioSource("the saved file", file), Overrides.NONE)
                .scenario())
        .run()
        .recording()
        .traceHash();
  }
}
