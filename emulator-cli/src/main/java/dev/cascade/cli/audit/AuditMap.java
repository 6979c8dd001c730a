package dev.cascade.cli.audit;

import dev.cascade.cli.report.ChainDrawing;
import dev.cascade.cli.report.Html;
import dev.cascade.cli.report.StillMap;
import dev.cascade.cli.text.Figures;
import dev.cascade.node.Reference;
import dev.cascade.run.result.ChainLink;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.AuditReport.Call;
import dev.cascade.study.audit.result.Finding;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The audited system as a map: with the ranks of its findings, or with the chain of one. */
final class AuditMap {
  /** In a larger system, a finding's map has only the parts on its ways; a screen holds these. */
  private static final int WHOLE_MAX = 12;

  /** The harmed paths that a load's box lists. */
  private static final int PATHS_MAX = 3;

  private final AuditReport report;
  private final List<Call> calls;
  private final List<String> nodes;
  private final Map<String, Set<String>> lines = new LinkedHashMap<>();
  private final Map<String, String> faults = new LinkedHashMap<>();
  private final Set<Call> chained = new LinkedHashSet<>();

  private AuditMap(AuditReport report) {
    this.report = report;
    this.calls = report.calls().stream().filter(call -> !call.from().equals(call.to())).toList();
    this.nodes =
        calls.stream().flatMap(call -> Stream.of(call.from(), call.to())).distinct().toList();
  }

  /** Writes the section with the whole system, unless it has no calls. */
  static void overview(Html html, AuditReport report) {
    AuditMap map = new AuditMap(report);
    if (!map.nodes.isEmpty()) {
      map.nodes.forEach(map::listFindings);
      html.section("system", "System");
      map.draw(html, map.nodes, false, "The system, with the findings at each part");
      html.close("section");
    }
  }

  private void listFindings(String node) {
    List<String> ranks =
        IntStream.range(0, report.findings().size())
            .filter(i -> node(report.findings().get(i).part()).equals(Optional.of(node)))
            .mapToObj(i -> String.valueOf(i + 1))
            .toList();
    if (!ranks.isEmpty()) {
      add(node, (ranks.size() == 1 ? "finding " : "findings ") + String.join(", ", ranks));
    }
  }

  /** Writes the system with a finding's trigger, chain and victims. */
  static void write(Html html, AuditReport report, Finding finding) {
    AuditMap map = new AuditMap(report);
    List<String> elsewhere = map.markFaults(finding.faults());
    finding.harms().stream()
        .collect(
            Collectors.groupingBy(
                harm -> harm.flow().load(), LinkedHashMap::new, Collectors.toList()))
        .forEach(map::markHarms);
    finding.chain().forEach(map::markLink);
    if (map.lines.isEmpty() && finding.part() != null && finding.change() != null) {
      map.add(finding.part(), "worse than the baseline");
    }
    List<String> shown = map.shown();
    if (shown.isEmpty()) {
      return;
    }
    map.draw(html, shown, true, "The system, with the chain of this finding");
    html.open("p", "class", "map-caption quiet");
    elsewhere.forEach(fault -> html.element("span", "Trigger: " + fault + "."));
    if (!map.chained.isEmpty()) {
      html.element("span", "Red arrows: calls that failed or were waited for.");
    }
    int leftOut = map.nodes.size() - shown.size();
    if (leftOut > 0) {
      html.element("span", "Left out: " + Figures.count(leftOut, "other part") + ".");
    }
    html.close("p");
  }

  /** Returns the words of the faults that hit no box, such as a zone's. */
  private List<String> markFaults(List<Trigger> triggers) {
    List<String> elsewhere = new ArrayList<>();
    for (Trigger fault : triggers) {
      String words =
          fault.action()
              + (fault.replicas() == null
                  ? ""
                  : " of " + Figures.count(fault.replicas(), "replica"));
      node(fault.target())
          .ifPresentOrElse(
              node -> faults.merge(node, "trigger: " + words, (first, any) -> first + ", " + words),
              () -> elsewhere.add(fault.words()));
    }
    return elsewhere;
  }

  private void markHarms(String load, List<Harm> harms) {
    harms.stream()
        .sorted(Comparator.comparing(Harm::isBystander).thenComparing(Harm::worstShare).reversed())
        .limit(PATHS_MAX)
        .forEach(
            harm ->
                add(
                    load,
                    "%s %s: %s"
                        .formatted(
                            AuditWords.percent(harm.worstShare()),
                            harm.isFailure() ? "fail" : "slow",
                            harm.flow().path())));
    if (harms.size() > PATHS_MAX) {
      add(load, "and " + Figures.count(harms.size() - PATHS_MAX, "more path"));
    }
  }

  private void markLink(ChainLink link) {
    if (link.kind() == ChainLink.Kind.BYSTANDER) {
      return; // the load's box has them
    }
    if (link.kind() != ChainLink.Kind.CALL) {
      add(link.node(), ChainDrawing.brief(link));
    }
    if (link.kind() == ChainLink.Kind.CALL || link.kind() == ChainLink.Kind.LIMIT) {
      node(link.node())
          .flatMap(from -> node(link.target()).map(to -> new Call(from, to)))
          .filter(calls::contains)
          .ifPresent(chained::add);
    }
  }

  private void add(String name, String line) {
    node(name)
        .ifPresent(node -> lines.computeIfAbsent(node, any -> new LinkedHashSet<>()).add(line));
  }

  /** The box of a name; that of {@code db/writer} is the database's. */
  private Optional<String> node(@Nullable String name) {
    return name == null
        ? Optional.empty()
        : Stream.of(name, Reference.owner(name)).filter(nodes::contains).findFirst();
  }

  /** All nodes, or in a large system those that are marked or lie between marked ones. */
  private List<String> shown() {
    if (nodes.size() <= WHOLE_MAX) {
      return nodes;
    }
    Set<String> marked = new LinkedHashSet<>(lines.keySet());
    marked.addAll(faults.keySet());
    chained.forEach(call -> marked.addAll(List.of(call.from(), call.to())));
    Set<String> between = reached(marked, Call::from, Call::to);
    between.retainAll(reached(marked, Call::to, Call::from));
    return nodes.stream().filter(between::contains).toList();
  }

  private Set<String> reached(
      Collection<String> starts, Function<Call, String> near, Function<Call, String> far) {
    Set<String> reached = new LinkedHashSet<>(starts);
    Deque<String> open = new ArrayDeque<>(starts);
    while (!open.isEmpty()) {
      String node = open.pop();
      for (Call call : calls) {
        if (near.apply(call).equals(node) && reached.add(far.apply(call))) {
          open.push(far.apply(call));
        }
      }
    }
    return reached;
  }

  private void draw(Html html, List<String> shown, boolean areLinesHarm, String description) {
    StillMap.write(
        html,
        shown.stream()
            .map(
                node ->
                    new StillMap.Box(
                        Objects.requireNonNullElse(Reference.service(node), node),
                        isLoad(node),
                        areLinesHarm && lines.containsKey(node),
                        faults.getOrDefault(node, ""),
                        List.copyOf(lines.getOrDefault(node, Set.of()))))
            .toList(),
        calls.stream()
            .filter(call -> shown.contains(call.from()) && shown.contains(call.to()))
            .map(
                call ->
                    new StillMap.Arrow(
                        shown.indexOf(call.from()),
                        shown.indexOf(call.to()),
                        chained.contains(call)))
            .toList(),
        description);
  }

  private boolean isLoad(String node) {
    return report.flows().stream()
        .anyMatch(flow -> !flow.hasMessages() && flow.load().equals(node));
  }
}
