package dev.cascade.models.planted.audit;

import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the systems of a trial, and keeps its files for a closer look. */
final class Audits {
  private static final ScenarioReader READER =
      new ScenarioReader(
          ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of()));
  private static final Path FOLDER = Path.of("target", "audits");

  private Audits() {}

  /** The scenario file of a spec that has no duration. */
  static String file(String spec) {
    return """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: generated, title: A generated system}
        spec:
          duration: 3m
        """
        + spec.indent(2);
  }

  static Emulation read(String file) {
    return Emulation.of(
        READER.read(new ScenarioSource("generated.yaml", file), Overrides.set()).scenario());
  }

  static void keep(String name, String text) {
    try {
      Files.writeString(Files.createDirectories(FOLDER).resolve(name), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String describe(AuditReport report) {
    StringBuilder text = new StringBuilder();
    int rank = 0;
    for (Finding finding : report.findings()) {
      text.append(
          "%d. %s (%s): %s%n   %s%n   also: %s%n"
              .formatted(
                  ++rank,
                  finding.kind(),
                  finding.change(),
                  finding.title(),
                  String.join(" ", finding.sentences()),
                  finding.otherTriggers()));
    }
    for (AuditReport.Row row : report.experiments()) {
      List<String> harms =
          row.harms().stream().map(harm -> harm.flow().path() + " " + harm.worstShare()).toList();
      text.append("> %s: %s %s %s%n".formatted(row.words(), row.kind(), row.finding(), harms));
    }
    return text
        + "inconclusive: %s%nunconfirmed: %s%nheadroom: %s%ntime-outs: %s%nnot tried: %s%n"
            .formatted(
                report.inconclusive(),
                report.unconfirmed(),
                report.headroom(),
                report.timeouts(),
                report.notTried());
  }
}
