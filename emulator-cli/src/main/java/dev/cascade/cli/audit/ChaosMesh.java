package dev.cascade.cli.audit;

import dev.cascade.cli.process.Models;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.text.Wrapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The Chaos Mesh experiment that tests a finding in a real cluster. Nothing here applies it.
 *
 * @param text the file; null if there is none
 * @param reason why there is none; null if there is one
 */
record ChaosMesh(@Nullable String text, @Nullable String reason) {
  private static final ChaosMesh NOT_IMPORTED =
      new ChaosMesh(
          null,
          "The scenario has no metadata.workloads, which ./cascade import reads from Kubernetes manifests.");

  /** One for each finding, in their order. */
  static List<ChaosMesh> of(AuditReport report) {
    if (!report.systemText().contains("workloads")) {
      return report.findings().stream().map(finding -> NOT_IMPORTED).toList();
    }
    Scenario system =
        new ScenarioReader(Models.catalog())
            .readToRun(new ScenarioSource(report.name(), report.systemText()), Overrides.NONE)
            .scenario();
    ChaosFaults faults = new ChaosFaults(system);
    return IntStream.rangeClosed(1, report.findings().size())
        .mapToObj(
            rank ->
                system.metadata().workloads().isEmpty() ? NOT_IMPORTED : of(report, rank, faults))
        .toList();
  }

  /** If the smallest trigger has no equivalent, takes the most harmful other one that has. */
  private static ChaosMesh of(AuditReport report, int rank, ChaosFaults faults) {
    Finding finding = report.findings().get(rank - 1);
    ChaosMesh smallest = of(rank, finding.title(), finding.faults(), faults, "");
    if (smallest.text() != null) {
      return smallest;
    }
    String preface = smallest.reason() + " The audit found the same weak spot with this trigger.";
    return report.experiments().stream()
        .filter(row -> Integer.valueOf(rank).equals(row.finding()) && row.kind() == finding.kind())
        .sorted(Comparator.comparingDouble(ChaosMesh::harm).reversed())
        .map(row -> of(rank, finding.title(), row.faults(), faults, preface))
        .filter(other -> other.text() != null)
        .findFirst()
        .orElse(smallest);
  }

  /** Failed requests count more than slow ones. */
  private static double harm(AuditReport.Row row) {
    return row.harms().stream()
        .mapToDouble(harm -> harm.worstShare() + (harm.isFailure() ? 1 : 0))
        .max()
        .orElse(0);
  }

  /** The file for triggers that begin together. */
  static ChaosMesh of(
      int rank, String title, List<Trigger> triggers, ChaosFaults faults, String preface) {
    List<ChaosFaults.Fault> parts = triggers.stream().map(faults::of).toList();
    List<ChaosFaults.Resource> resources =
        parts.stream().flatMap(part -> part.resources().stream()).toList();
    List<ChaosFaults.Fault> missing = parts.stream().filter(ChaosFaults.Fault::isMissing).toList();
    if (resources.isEmpty() || !missing.isEmpty()) {
      return new ChaosMesh(null, String.join(" ", notes(missing.isEmpty() ? parts : missing)));
    }
    List<String> paragraphs = new ArrayList<>();
    paragraphs.add("Finding %d: %s.".formatted(rank, title));
    paragraphs.add(
        "Trigger: %s. %s"
            .formatted(
                triggers.stream()
                    .map(Trigger::words)
                    .distinct()
                    .collect(Collectors.joining(" and ")),
                preface));
    paragraphs.addAll(notes(parts));
    paragraphs.add(
        "This harms real pods. Use a test cluster with Chaos Mesh 2.8, under the scenario's load."
            + " Begin with kubectl create -f FILE, and clean up with kubectl delete -f FILE."
            + (resources.stream().anyMatch(resource -> resource.namespace() == null)
                ? " The manifests name no namespace, so add -n NAMESPACE."
                : ""));
    StringBuilder text =
        new StringBuilder(
            paragraphs.stream().map(ChaosMesh::comment).collect(Collectors.joining("#\n")));
    for (int i = 0; i < resources.size(); i++) {
      ChaosFaults.Resource resource = resources.get(i);
      text.append(
          """
          ---
          apiVersion: chaos-mesh.org/v1alpha1
          kind: %s
          metadata:
            name: cascade-finding-%s
          %sspec:
          %s"""
              .formatted(
                  resource.kind(),
                  rank + (resources.size() == 1 ? "" : "-" + (i + 1)),
                  resource.namespace() == null
                      ? ""
                      : "  namespace: \"" + resource.namespace() + "\"\n",
                  resource.spec().indent(2)));
    }
    return new ChaosMesh(text.toString(), null);
  }

  private static List<String> notes(List<ChaosFaults.Fault> parts) {
    return parts.stream().map(ChaosFaults.Fault::note).distinct().toList();
  }

  private static String comment(String paragraph) {
    return Wrapping.of(paragraph.strip(), 0).stream()
        .map(YamlWriter::comment)
        .collect(Collectors.joining());
  }
}
