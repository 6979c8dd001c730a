package dev.cascade.cli.audit;

import dev.cascade.node.Occupancy;
import dev.cascade.run.result.ChainLink;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.result.Acceptance;
import dev.cascade.study.audit.result.Assumption;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.AuditReport.Call;
import dev.cascade.study.audit.result.AuditReport.Row;
import dev.cascade.study.audit.result.AuditReport.UnusedAcceptance;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.FindingCopy;
import dev.cascade.study.audit.result.Place;
import dev.cascade.study.audit.result.Question;
import dev.cascade.study.audit.result.Remedy;
import dev.cascade.study.audit.result.RemedyCopy;
import dev.cascade.study.audit.result.RemedyPatch;
import dev.cascade.study.audit.system.Flow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reports of audits that need no runs. Tests change the fields, then ask for the report. */
final class SampleAudits {
  static final Flow HOME = new Flow("users", "/");
  static final Flow CART = new Flow("users", "/cart");

  /** Markup that would run or render if it were not escaped. */
  static final String HOSTILE =
      "</script></details>\"><img src=x onerror=\"window.hostile=1\">\n# [a](b) ``` *c* @all \u0007";

  String name = "shop";
  String systemText = "kind: Scenario\n";
  @Nullable String inconclusive;
  boolean hasBaseline;
  List<Flow> flows = List.of(HOME, CART);
  List<Finding> findings = List.of();
  List<Row> experiments = List.of();
  List<String> notes = List.of();
  List<Question> questions = List.of();
  List<Call> calls = List.of();
  List<UnusedAcceptance> unusedAcceptances = List.of();
  List<String> caveats = List.of();
  int skipped;

  AuditReport report() {
    return new AuditReport(
        name,
        inconclusive,
        notes.stream().limit(2).toList(),
        flows,
        findings,
        questions,
        experiments.size() + skipped,
        calls,
        null,
        unusedAcceptances,
        notes,
        experiments,
        notes.stream().limit(2).map(words -> new AuditReport.Room(null, 2, 2.5, words)).toList(),
        notes,
        notes,
        caveats,
        50,
        80,
        0,
        false,
        hasBaseline,
        systemText);
  }

  static Trigger crash(String target) {
    return new Trigger("crash", target, null, Map.of(), 45);
  }

  /** A finding with every part, each of which names this part of the system. */
  static Finding finding(String part, @Nullable String change) {
    return finding(part, change, crash(part));
  }

  static Finding finding(String part, @Nullable String change, Trigger trigger) {
    List<GuessedValue> guesses = List.of(new GuessedValue(part + ".cores", "2", "count", part));
    Remedy remedy =
        new Remedy(
            List.of("a bulkhead for " + part),
            part + ".maxConcurrency: 10\n",
            Map.of(part + ".maxConcurrency", "10"),
            List.of(0.0, 0.1, 0.0),
            List.of(0.2, 0.6, 0.1),
            List.of(trigger),
            null,
            2,
            1,
            0.4,
            0.99,
            List.of(101L, 102L),
            17,
            List.of(part + " is slow", part + " restarts"),
            true,
            null);
    return new Finding(
        "spreads/" + part,
        Kind.SPREADS,
        "Faults of " + part + " spread",
        part,
        "topology." + part,
        null,
        false,
        List.of(),
        List.of(0.2, 0.6, 0.1),
        null,
        List.of(trigger),
        List.of(new Harm(HOME, 0.6, 20, true, true, 50)),
        List.of(part),
        0,
        false,
        null,
        List.of(),
        List.of("If " + part + " is down, / fails.", "Proved with 3 seeds."),
        List.of(1L, 2L, 3L),
        true,
        List.of(part + " stands still"),
        guesses,
        guesses,
        "kind: Scenario\n",
        List.of(remedy),
        "",
        change);
  }

  /** A finding at a part whose threads wait for another, with a place, a question and a patch. */
  static Finding waiting(String part, String callee) {
    Finding finding = finding(part, null, crash(callee));
    String diff = "--- a/%1$s.yaml\n+++ b/%1$s.yaml\n@@ -7 +7 @@\n-threads: 4\n+threads: 8\n";
    RemedyPatch patch =
        new RemedyPatch(
            diff.formatted(part),
            List.of(
                new RemedyPatch.Edit(new Place(part + ".yaml", 7), "threads of " + part, "4", "8")),
            List.of(part + ".yaml"),
            true,
            List.of("Limit " + part),
            part);
    ChainLink threads =
        new ChainLink(
            ChainLink.Kind.LIMIT,
            part,
            Occupancy.Kind.THREADS,
            null,
            4L,
            List.of(),
            callee,
            null,
            1.0,
            "");
    return FindingCopy.of(finding)
        .place(new Place("deploy/" + part + ".yaml", 7))
        .chain(List.of(threads))
        .dependsOn(
            List.of(
                new Assumption(
                    part,
                    "none",
                    "1s",
                    false,
                    "Does " + part + " wait?",
                    part + ".timeout: 1s",
                    null,
                    "If so")))
        .remedies(List.of(RemedyCopy.of(finding.remedies().get(0)).patch(patch).build()))
        .build();
  }

  static Finding accepted(Finding finding, String reason) {
    return FindingCopy.of(finding).accepted(new Acceptance(reason, "2027-03-31")).build();
  }

  static Finding plain(String part) {
    return FindingCopy.of(finding(part, null)).isPlain(true).remedies(List.of()).build();
  }

  /** Has a finding with a chain, two plain ones and an accepted one. */
  static SampleAudits shop() {
    SampleAudits audit = new SampleAudits();
    audit.calls =
        List.of(new Call("users", "web"), new Call("web", "db"), new Call("web", "k8s/ads"));
    audit.findings =
        List.of(
            waiting("web", "db"),
            plain("db"),
            plain("k8s/ads"),
            accepted(finding("cart", null), "It goes in May."));
    audit.questions =
        List.of(new Question("Does web wait?", "web.timeout: 1s", null, List.of(1, 3)));
    return audit;
  }

  /** Has {@link #HOSTILE} wherever a user's text may be. */
  static SampleAudits hostile() {
    SampleAudits audit = new SampleAudits();
    Flow flow = new Flow(HOSTILE, HOSTILE);
    audit.name = HOSTILE;
    audit.inconclusive = HOSTILE;
    audit.hasBaseline = true;
    audit.flows = List.of(flow);
    audit.findings =
        List.of(
            FindingCopy.of(waiting(HOSTILE, "db")).change("new").build(),
            accepted(finding(HOSTILE + 2, null), HOSTILE));
    audit.calls = List.of(new Call(HOSTILE, "db"));
    audit.questions = List.of(new Question(HOSTILE, HOSTILE, HOSTILE, List.of(1)));
    audit.unusedAcceptances = List.of(new UnusedAcceptance(HOSTILE, true, HOSTILE));
    audit.experiments =
        List.of(
            new Row(
                HOSTILE,
                List.of(crash(HOSTILE)),
                Kind.DIRECT,
                List.of(new Harm(flow, 1, 45, true, false, 50)),
                1));
    audit.notes = Collections.nCopies(2, HOSTILE);
    return audit;
  }

  /** Has 15 findings, and 90 experiments by 20 flows with every kind of cell. */
  static SampleAudits large() {
    SampleAudits audit = new SampleAudits();
    audit.flows =
        IntStream.range(0, 20)
            .mapToObj(i -> new Flow("users", "/api" + "/products".repeat(i % 5) + "/" + i))
            .toList();
    audit.findings =
        IntStream.range(0, 15).mapToObj(i -> finding("recommendationservice" + i, null)).toList();
    audit.calls = new ArrayList<>(List.of(new Call("users", "web")));
    audit.findings.forEach(one -> audit.calls.add(new Call("web", one.part())));
    audit.experiments = new ArrayList<>();
    for (int row = 0; row < 90; row++) {
      List<Harm> harms = new ArrayList<>();
      for (int column = row % 7; column < 20; column += 1 + row % 4) {
        double share = (1 + (row + column) % 10) / 10.0;
        harms.add(
            new Harm(
                audit.flows.get(column), share, 9, row % 3 > 0, column % 6 == 0, 50 + 5 * column));
      }
      String part = "recommendationservice" + row / 6;
      audit.experiments.add(
          new Row(
              part + " answers 1s600ms later for 45s",
              List.of(crash(part)),
              row % 11 == 0 ? Kind.METASTABLE : Kind.DIRECT,
              harms,
              1 + row / 6));
    }
    audit.notes = List.of("A sentence about the system.");
    return audit;
  }
}
