package dev.cascade.cli.importer;

import dev.cascade.cli.importer.draft.Shown;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Table;
import dev.cascade.cli.text.Wrapping;
import dev.cascade.node.Presets;
import dev.cascade.run.Shell;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The result of an import for a terminal. */
public final class ImportText {
  private static final int MAX_NOTES = 12;
  private static final int MAX_STACKS = 6;
  private static final int MAX_NAMES = 40;

  private final Imported imported;
  private final StringBuilder text = new StringBuilder();

  private ImportText(Imported imported) {
    this.imported = imported;
  }

  /** The text; unless it is verbose, it has only the first notes. */
  public static String of(Imported imported, boolean isVerbose) {
    ImportText text = new ImportText(imported);
    text.system();
    text.stacks(isVerbose ? Integer.MAX_VALUE : MAX_STACKS);
    text.notes(isVerbose ? Integer.MAX_VALUE : MAX_NOTES);
    text.latency();
    text.ending();
    return text.text.toString();
  }

  private void paragraph(String words, int hang) {
    Wrapping.of(words, hang).forEach(line -> text.append(line).append('\n'));
  }

  private void system() {
    List<String> services = imported.services();
    String names = String.join(", ", services.subList(0, Math.min(MAX_NAMES, services.size())));
    paragraph(
        "  %s, %s: %s%s"
            .formatted(
                Figures.count(services.size(), "service"),
                Figures.count(imported.calls().size(), "call"),
                names,
                services.size() > MAX_NAMES ? " …" : ""),
        2);
  }

  /** Services with the same stacks share a line. */
  private void stacks(int most) {
    Map<String, List<String>> services = new LinkedHashMap<>();
    List<String> unknown = new ArrayList<>();
    imported.settings().stream()
        .collect(
            Collectors.groupingBy(
                Imported.Setting::service, LinkedHashMap::new, Collectors.toList()))
        .forEach(
            (service, settings) -> {
              String stacks = stacksOf(settings);
              if (!stacks.isEmpty()) {
                services.computeIfAbsent(stacks, any -> new ArrayList<>()).add(service);
              }
              if (own(settings, "preset").isEmpty()
                  && own(settings, "slots")
                      .filter(slots -> slots.origin().equals("guess"))
                      .isPresent()) {
                unknown.add(service);
              }
            });
    if (services.isEmpty() && unknown.isEmpty()) {
      return;
    }
    text.append("\n  STACKS\n");
    services.entrySet().stream()
        .limit(most)
        .forEach(line -> paragraph("    " + some(line.getValue()) + ": " + line.getKey(), 6));
    if (services.size() > most) {
      text.append("    … and %d more; -v shows all.\n".formatted(services.size() - most));
    }
    if (!unknown.isEmpty()) {
      paragraph("    Not recognised, so threads and queues are guesses: " + some(unknown), 6);
    }
  }

  private static String some(List<String> names) {
    return String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size())))
        + (names.size() > MAX_NAMES ? " …" : "");
  }

  private static Optional<Imported.Setting> own(List<Imported.Setting> settings, String name) {
    return settings.stream()
        .filter(one -> one.target() == null && one.name().equals(name))
        .findFirst();
  }

  private static String stacksOf(List<Imported.Setting> settings) {
    List<String> parts = new ArrayList<>();
    Optional<Imported.Setting> preset = own(settings, "preset");
    preset.ifPresent(one -> parts.add(one.value().toString()));
    own(settings, "slots")
        .filter(slots -> preset.isPresent() || !slots.origin().equals("guess"))
        .ifPresent(
            slots ->
                parts.add(
                    slots.value().equals(Presets.NO_LIMIT)
                        ? "no limit"
                        : "%s at once (%s)".formatted(slots.value(), slots.origin())));
    String clients =
        settings.stream()
            .filter(one -> one.target() != null && one.name().equals("preset"))
            .map(one -> one.value().toString())
            .distinct()
            .collect(Collectors.joining(", "));
    String server = String.join(", ", parts);
    return clients.isEmpty()
        ? server
        : (server.isEmpty() ? "" : server + "; ") + "calls by " + clients;
  }

  private void notes(int most) {
    if (imported.notes().isEmpty()) {
      return;
    }
    text.append("\n  NOTES\n");
    imported.notes().stream()
        .limit(most)
        .forEach(
            note ->
                paragraph(
                    "    " + (note.place().isEmpty() ? "" : note.place() + ": ") + note.text(), 6));
    if (imported.notes().size() > most) {
      text.append("    … and %d more; -v shows all.\n".formatted(imported.notes().size() - most));
    }
  }

  private void latency() {
    if (!imported.valuesProblems().isEmpty()) {
      return;
    }
    text.append("\n  LATENCY\n");
    if (imported.accuracy().isEmpty()) {
      paragraph(
          "    It cannot be judged without traces. Times, rates and the order of calls are guesses, and so is capacity.",
          4);
      return;
    }
    List<Accuracy> judged =
        imported.accuracy().stream().filter(one -> !one.percentiles().isEmpty()).toList();
    for (Accuracy one : judged) {
      paragraph(
          "    %s%s, %s that were not fitted"
              .formatted(
                  name(one),
                  one.perSecond() == null ? "" : " at " + ScenarioText.rate(one.perSecond()),
                  Figures.count(one.heldOut(), "trace")),
          6);
      Table table =
          new Table().row("", "emulated", "measured", "error", "95 % interval of measured");
      for (Accuracy.Percentile percentile : one.percentiles()) {
        Double high = percentile.high();
        table.row(
            "p" + percentile.percent(),
            Figures.seconds(percentile.emulated()),
            Figures.seconds(percentile.measured()),
            String.format(Locale.ROOT, "%+d %%", Math.round(100 * percentile.error())),
            Figures.seconds(percentile.low())
                + (high == null ? " or more" : " to " + Figures.seconds(high)),
            percentile.differs() ? "differs" : "");
      }
      text.append(table.text("      "));
    }
    List<String> rest =
        imported.accuracy().stream()
            .filter(one -> one.percentiles().isEmpty())
            .map(ImportText::name)
            .distinct()
            .toList();
    if (!rest.isEmpty()) {
      paragraph(
          "    Too few traces: %s cannot be judged. That takes %d of an operation, beside those that are fitted."
              .formatted(
                  rest.size() > 3
                      ? Figures.count(rest.size(), "operation")
                      : String.join(", ", rest),
                  Accuracy.MIN_REQUESTS),
          4);
    }
  }

  private static String name(Accuracy accuracy) {
    return accuracy.service() + " " + Shown.printable(accuracy.path());
  }

  private void ending() {
    text.append('\n');
    paragraph(
        "  run      %s: %d of %d requests failed%s"
            .formatted(
                imported.isHealthy() ? "healthy" : "NOT healthy",
                imported.failed(),
                imported.requests(),
                !imported.isHealthy()
                    ? ". Maybe a guess is wrong, or a time-out is shorter than its call? A run says more."
                    : imported.failed() > 0 ? "; the traces have errors too" : ""),
        11);
    paragraph(
        "  wrote    %s, with %s"
            .formatted(imported.scenario(), Figures.count(imported.guesses(), "guess")),
        11);
    paragraph("  correct  " + imported.values(), 11);
    text.append("  next     ./cascade run ")
        .append(Shell.quoted(imported.scenario().toString()))
        .append('\n');
  }
}
