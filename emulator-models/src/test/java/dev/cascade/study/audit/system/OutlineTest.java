package dev.cascade.study.audit.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.scenario.graph.SystemGraph;
import dev.cascade.study.audit.Company;
import dev.cascade.study.audit.experiment.AuditedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An audit knows the calls that the models declare, those of jobs too (issue 68). */
@Tag("incident")
class OutlineTest {
  static List<Path> scenarios() throws IOException {
    List<Path> all = new ArrayList<>();
    for (String folder : List.of("mechanisms", "outages")) {
      try (Stream<Path> files = Files.list(Path.of("src/test/resources", folder))) {
        files.filter(file -> file.toString().endsWith(".yaml")).sorted().forEach(all::add);
      }
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void hasTheCallsOfTheGraph(Path file) throws IOException {
    AuditedSystem subject = AuditedSystem.of(Company.read(Files.readString(file)));
    Outline outline = subject.outline;
    List<SystemGraph.Edge> edges = SystemGraph.of(subject.scenario()).edges();

    for (Part part : outline.parts.values()) {
      List<CallSite> sites =
          outline.calls.stream().filter(site -> site.caller().equals(part.name())).toList();
      List<SystemGraph.Edge> own =
          edges.stream().filter(edge -> edge.from().equals(part.name())).toList();
      assertThat(own)
          .as(part.name())
          .extracting(SystemGraph.Edge::to)
          .containsAll(
              sites.stream()
                  .flatMap(site -> outline.callees(site).stream())
                  .map(Part::name)
                  .toList());
      // A reader's edge carries the demand on the reader itself, and is no call.
      assertThat(
              own.stream()
                  .filter(edge -> outline.parts.containsKey(edge.to()))
                  .filter(
                      edge ->
                          edge.demands().stream()
                              .anyMatch(one -> !one.target().equals(part.name()))))
          .allMatch(
              edge -> sites.stream().anyMatch(site -> outline.usedBy(site).contains(edge.to())));
    }
  }
}
