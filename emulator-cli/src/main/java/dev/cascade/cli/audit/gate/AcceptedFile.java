package dev.cascade.cli.audit.gate;

import dev.cascade.node.Suggestion;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.study.audit.result.Acceptance;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.AuditReport.UnusedAcceptance;
import dev.cascade.study.audit.result.AuditReportCopy;
import dev.cascade.study.audit.result.Finding;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The findings that an owner has accepted, as of one day (docs/reference/audit/files.md). */
public final class AcceptedFile {
  private static final String ID = "id";
  private static final String REASON = "reason";
  private static final String UNTIL = "until";
  private static final List<String> KEYS = List.of(ID, REASON, UNTIL);
  private static final String EXAMPLE = "- {id: needed/db, reason: ..., until: 2027-03-31}";

  private record Entry(String reason, LocalDate until, Location location) {}

  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final LocalDate today;

  private AcceptedFile(LocalDate today) {
    this.today = today;
  }

  /**
   * Reads a file; one without entries accepts nothing.
   *
   * @throws ScenarioException with the line of each error
   */
  static AcceptedFile of(ScenarioSource source, LocalDate today) {
    AcceptedFile file = new AcceptedFile(today);
    if (source.text().lines().map(String::strip).allMatch(line -> line.matches("(?s)(#.*)?"))) {
      return file;
    }
    Problems problems = new Problems();
    Tree tree = YamlParser.parse(source, problems);
    if (tree instanceof Sequence list) {
      list.items().forEach(item -> file.add(item, problems));
    } else if (tree != null && !(tree instanceof Scalar scalar && scalar.isNull())) {
      problems.error(
          tree.location(),
          "Expected a list of accepted findings, got %s. Write: %s"
              .formatted(tree.kind(), EXAMPLE));
    }
    problems.throwIfAny();
    return file;
  }

  private void add(Tree item, Problems problems) {
    if (!(item instanceof Mapping keys)) {
      problems.error(
          item.location(),
          "Expected id, reason and until, got %s. Write: %s".formatted(item.kind(), EXAMPLE));
      return;
    }
    List<String> unknown = List.copyOf(keys.without(KEYS).entries().keySet());
    for (String key : unknown) {
      problems.error(
          keys.keyLocation(key),
          "An accepted finding has no key \"%s\".%s".formatted(key, Suggestion.maybe(key, KEYS)));
    }
    if (!unknown.isEmpty()) {
      return; // a misspelt key is not also reported as missing
    }
    String id = text(keys, ID, "Copy it from the audit's output.", problems);
    String reason = text(keys, REASON, "Say why the finding may stay.", problems);
    String until = text(keys, UNTIL, "Give its last day, such as 2027-03-31.", problems);
    LocalDate day = until == null ? null : day(until).orElse(null);
    if (until != null && day == null) {
      problems.error(
          keys.valueLocation(UNTIL),
          "The until (%s) is not a day. Write it as 2027-03-31.".formatted(until));
    }
    if (id != null && reason != null && day != null) {
      Entry earlier = entries.putIfAbsent(id, new Entry(reason, day, keys.keyLocation(ID)));
      if (earlier != null) {
        problems.error(
            keys.valueLocation(ID),
            "The id (%s) is already in line %d. Maybe remove one of the two?"
                .formatted(id, earlier.location().line()));
      }
    }
  }

  private static @Nullable String text(Mapping keys, String key, String advice, Problems problems) {
    String text = keys.text(key);
    if (text != null && !text.isBlank()) {
      return text.strip().replaceAll("\\s+", " ");
    }
    Tree value = keys.get(key);
    problems.error(
        keys.keyLocation(key),
        value == null || value instanceof Scalar
            ? "The %s of an accepted finding is missing. %s".formatted(key, advice)
            : value.mismatch("a string") + " " + advice);
    return null;
  }

  /** The day that a text such as {@code 2027-03-31} names; empty for any other text. */
  static Optional<LocalDate> day(String text) {
    try {
      return Optional.of(LocalDate.parse(text));
    } catch (DateTimeParseException noDay) {
      return Optional.empty();
    }
  }

  /** The entries that have not expired, by id. */
  public Map<String, Acceptance> inForce() {
    Map<String, Acceptance> byId = new LinkedHashMap<>();
    entries.forEach(
        (id, entry) -> {
          if (!isExpired(entry)) {
            byId.put(id, new Acceptance(entry.reason(), entry.until().toString()));
          }
        });
    return byId;
  }

  private boolean isExpired(Entry entry) {
    return entry.until().isBefore(today);
  }

  /** The report, with the entries that silenced none of its findings. */
  public AuditReport notedIn(AuditReport report) {
    List<String> ids = report.findings().stream().map(Finding::id).toList();
    List<UnusedAcceptance> unused = new ArrayList<>();
    entries.forEach(
        (id, entry) -> {
          Optional<String> problem =
              isExpired(entry) ? Optional.of(expired(id, entry, ids)) : unmatched(id, ids, report);
          String place = entry.location().source() + ":" + entry.location().line() + ": ";
          problem.ifPresent(
              words -> unused.add(new UnusedAcceptance(id, isExpired(entry), place + words)));
        });
    return AuditReportCopy.of(report).unusedAcceptances(unused).build();
  }

  private static String expired(String id, Entry entry, List<String> ids) {
    return "%s was accepted until %s%s"
        .formatted(
            id,
            entry.until(),
            ids.contains(id)
                ? ", and counts again as finding %d.".formatted(ids.indexOf(id) + 1)
                : ". Maybe renew or remove it?");
  }

  /**
   * Advises removal only if the finding would have been seen. A comparison with a baseline looks
   * only at what has changed, so there only a likely typing error is named.
   */
  private Optional<String> unmatched(String id, List<String> ids, AuditReport report) {
    if (ids.contains(id)) {
      return Optional.empty();
    }
    Optional<String> near =
        ids.stream()
            .filter(other -> !entries.containsKey(other) && Suggestion.distance(id, other) <= 1)
            .findFirst();
    if (near.isPresent() || report.hasBaseline()) {
      return near.map(other -> "%s matches no finding. Maybe \"%s\"?".formatted(id, other));
    }
    boolean isWhole =
        report.inconclusive() == null
            && !report.skippedExperiments()
            && report.unconfirmed().isEmpty();
    return Optional.of(
        id
            + " matches no finding"
            + (isWhole ? ". Maybe remove it?" : ", but this audit may have missed it."));
  }
}
