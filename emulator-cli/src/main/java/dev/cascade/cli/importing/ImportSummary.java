package dev.cascade.cli.importing;

import dev.cascade.cli.text.Figures;
import dev.cascade.importer.Accuracy;
import dev.cascade.importer.Diagram;
import dev.cascade.importer.Imported;
import dev.cascade.importer.Known;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Shown;
import dev.cascade.run.Shell;
import dev.cascade.text.Wrapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The result of an import on one screen. {@link ImportText} has the rest. */
public final class ImportSummary {
  /** A terminal's 24 lines, less the prompt. */
  private static final int LINES = 23;

  private static final int MAX_NOTES = 5;
  private static final int LINES_OF_NOTE = 3;
  private static final int MIN_DIAGRAM = 5;

  /** Commands for other deployments; the file of notes has any more. */
  private static final int MAX_OTHERS = 6;

  private ImportSummary() {}

  /** The text; if it is verbose, that of the file of notes. */
  public static String of(Imported imported, boolean isVerbose) {
    List<String> lines = choice(imported, isVerbose ? Integer.MAX_VALUE : MAX_OTHERS);
    if (isVerbose) {
      lines.addAll(ImportText.of(imported).lines().toList());
      lines.addAll(ending(imported, 0));
      return String.join("\n", lines) + "\n";
    }
    lines.add(
        "  %s, %s%s"
            .formatted(
                Figures.count(imported.services().size(), "service"),
                Figures.count(imported.calls().size(), "call"),
                legend(imported.diagram())));
    long assumed = imported.calls().stream().filter(Imported.Edge::assumed).count();
    if (assumed > 0) {
      lines.add(
          "  * marks %s that the files only hint at".formatted(Figures.count(assumed, "call")));
    }
    List<Draft.Note> notes =
        imported.notes().stream().filter(note -> note.kind() != Draft.Note.Kind.CHOICE).toList();
    int room = LINES - lines.size() - ending(imported, notes.size()).size() - 1;
    List<String> shown = new ArrayList<>();
    int count = 0;
    for (Draft.Note note :
        notes.stream()
            .filter(one -> one.kind() != Draft.Note.Kind.DETAIL)
            .limit(MAX_NOTES)
            .toList()) {
      List<String> own = note(note);
      if (count > 0
          && shown.size() + own.size() + Math.min(MIN_DIAGRAM, imported.diagram().rows().size())
              > room) {
        break;
      }
      shown.addAll(own);
      count++;
    }
    lines.addAll(imported.diagram().lines(Math.max(MIN_DIAGRAM, room - shown.size())));
    if (count > 0) {
      lines.add(
          imported.facts() == null
              ? ""
              : "  Where a note's assumption and your facts differ, the facts count.");
      lines.addAll(shown);
    }
    lines.addAll(ending(imported, notes.size() - count));
    return String.join("\n", lines) + "\n";
  }

  private static String legend(Diagram diagram) {

    return (diagram.rows().size() < 2
            ? ""
            : diagram.marks().contains(Diagram.Mark.OPTIONAL)
                ? ", taken as needed unless marked ?"
                : ", taken as needed")
        + (diagram.marks().contains(Diagram.Mark.STORE) ? "; [ ] is a store" : "");
  }

  /** The deployment that was taken, then the command for each other one, which is never wrapped. */
  private static List<String> choice(Imported imported, int most) {
    List<String> texts =
        imported.notes().stream()
            .filter(note -> note.kind() == Draft.Note.Kind.CHOICE)
            .map(Draft.Note::text)
            .toList();
    List<String> lines = new ArrayList<>();
    if (!texts.isEmpty()) {
      lines.addAll(Wrapping.of("  " + texts.get(0), 2));
      texts.stream().skip(1).limit(most).forEach(command -> lines.add("    " + command));
      if (texts.size() - 1 > most) {
        lines.add(
            "    … and %d more in %s"
                .formatted(texts.size() - 1 - most, imported.notesFile().getFileName()));
      }
      lines.add("");
    }
    return lines;
  }

  /** Places have only the file's name here. */
  private static List<String> note(Draft.Note note) {
    String file = note.place().substring(note.place().lastIndexOf('/') + 1);
    String text = note.text().replaceAll(" \\((line |[^()]*:)[0-9]+\\)", "");
    List<String> lines =
        new ArrayList<>(
            Wrapping.of(
                (note.kind() == Draft.Note.Kind.DEFECT ? "  defect   " : "  note     ")
                    + (file.isEmpty() ? "" : file + ": ")
                    + text,
                11));
    int end = Math.max(text.lastIndexOf(". "), text.endsWith(").") ? text.lastIndexOf(" (") : -1);
    if (lines.size() > LINES_OF_NOTE && end > 0) {
      return note(new Draft.Note(note.place(), text.substring(0, end) + ".", note.kind()));
    }
    if (lines.size() > LINES_OF_NOTE) {
      lines.subList(LINES_OF_NOTE, lines.size()).clear();
      lines.set(LINES_OF_NOTE - 1, lines.get(LINES_OF_NOTE - 1).replaceFirst("\\S*$", "…"));
    }
    return lines;
  }

  private static String run(Imported imported) {
    String failures = "%d of %d requests failed".formatted(imported.failed(), imported.requests());
    if (!imported.isFaultless()) {
      return "NOT healthy: " + failures + whyUnhealthy(imported.restarted());
    }
    if (!imported.isHealthy()) {
      return "incomplete: " + imported.incomplete().get(0) + "; " + failures;
    }
    boolean isAssumed =
        imported.accuracy().isEmpty()
            && imported.measuredBy().equals("traces")
            && imported.valuesProblems().isEmpty();
    return "healthy: "
        + failures
        + (imported.failed() > 0
            ? "; the " + imported.measuredBy() + " have errors too"
            : isAssumed ? ", with assumed times and rates" : "");
  }

  private static String whyUnhealthy(List<String> restarted) {
    if (restarted.isEmpty()) {
      return ". Maybe an assumption is wrong, or a timeout is shorter than its call? A run says more.";
    }
    return ", and containers restarted without a fault: %s%s. Maybe an assumption does not fit their limits? A run says more."
        .formatted(
            restarted.get(0),
            restarted.size() > 1 ? " and " + (restarted.size() - 1) + " more" : "");
  }

  private static List<String> ending(Imported imported, int furtherNotes) {
    List<String> lines = new ArrayList<>(List.of(""));
    lines.addAll(Wrapping.of("  run      " + run(imported), 11));
    if (!imported.accuracy().isEmpty()) {
      lines.addAll(Wrapping.of("  latency  " + latency(imported.accuracy()), 11));
    }
    lines.addAll(PredictionText.summary(imported.predictions()));
    lines.addAll(
        Wrapping.of(
            "  wrote    %s%s, %s"
                .formatted(
                    imported.notesFile().getFileName(),
                    furtherNotes == 0 ? "" : " (" + Figures.count(furtherNotes, "more note") + ")",
                    imported.facts() == null
                        ? "system.yaml and values.yaml to edit"
                        : "and values.yaml for corrections"),
            11));
    if (imported.facts() != null) {
      lines.add("  facts    " + Shown.printable(imported.facts()));
    }
    lines.add("  next     ./cascade run " + Shell.quoted(imported.scenario().toString()));
    Known known = imported.known();
    lines.add(
        "  known    %s read, %d measured, %s, %s"
            .formatted(
                Figures.count(known.read(), "setting"),
                known.measured(),
                Figures.count(known.defaults(), "default"),
                Figures.count(known.guesses(), "assumption")));
    return lines;
  }

  /** The largest error of each percentile. */
  private static String latency(List<Accuracy> accuracy) {
    Map<Integer, Double> worst = new TreeMap<>();
    accuracy.forEach(
        entry ->
            entry
                .percentiles()
                .forEach(
                    one ->
                        worst.merge(
                            one.percent(),
                            one.error(),
                            (a, b) -> Math.abs(a) >= Math.abs(b) ? a : b)));
    return worst.isEmpty()
        ? "Too few traces to judge it."
        : worst.entrySet().stream()
            .map(
                one ->
                    String.format(
                        Locale.ROOT, "p%d %+d %%", one.getKey(), Math.round(100 * one.getValue())))
            .collect(Collectors.joining(", ", "off by at most ", " of held-out traces"));
  }
}
