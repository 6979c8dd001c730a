package dev.cascade.cli.importer;

import dev.cascade.cli.importer.draft.Shown;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Table;
import dev.cascade.cli.text.Wrapping;
import dev.cascade.run.Shell;
import java.util.List;
import java.util.Locale;

/** The result of an import for a terminal. */
public final class ImportText {
  private static final int MAX_NOTES = 12;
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
