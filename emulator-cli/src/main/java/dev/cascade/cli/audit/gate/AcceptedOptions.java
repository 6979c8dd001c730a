package dev.cascade.cli.audit.gate;

import dev.cascade.cli.process.UsageException;
import dev.cascade.scenario.ScenarioSource;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose an audit's accepted findings. */
public final class AcceptedOptions {
  private static final String COMMITTED = ".cascade/accepted.yaml";

  @Option(
      names = "--accepted",
      paramLabel = "FILE",
      description =
          "Accepted findings, each with id, reason and until. Default: "
              + COMMITTED
              + " in the audited folder, or beside the scenario.")
  @Nullable Path file;

  @Option(
      names = "--today",
      paramLabel = "DAY",
      description =
          "The day on which to judge their expiry, such as 2027-03-31. Default: today in UTC.")
  @Nullable String today;

  /** The accepted findings of a scenario, or of files to import; unread files get a note. */
  public AcceptedFile read(Path audited, Consumer<String> notes) {
    LocalDate day =
        today == null
            ? LocalDate.now(ZoneOffset.UTC)
            : AcceptedFile.day(today)
                .orElseThrow(
                    () ->
                        new UsageException(
                            "The --today (%s) is not a day. Write it as 2027-03-31."
                                .formatted(today)));
    return AcceptedFile.of(
        Optional.ofNullable(file)
            .map(ScenarioSource::file)
            .or(() -> CommittedFile.read(audited, "accepted", notes))
            .orElse(new ScenarioSource(COMMITTED, "")),
        day);
  }
}
