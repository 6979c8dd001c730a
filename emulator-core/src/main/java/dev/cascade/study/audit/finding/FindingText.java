package dev.cascade.study.audit.finding;

import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.Line.Rank;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the sentences of a finding, and the labelled lines that say the same. */
public final class FindingText {
  private final List<String> sentences = new ArrayList<>();
  private final List<Line> lines = new ArrayList<>();

  private final Knowledge known;

  FindingText(Knowledge known) {
    this.known = known;
  }

  void add(List<String> prose, List<Line> labelled) {
    prose.forEach(one -> sentences.add(known.renamed(one)));
    for (Line one : labelled) {
      String text = known.renamed(one.text());
      lines.add(
          new Line(
              one.label(),
              one.at(),
              text,
              one.figure(),
              one.rank(),
              one.episodes(),
              one.branch(),
              one.number(),
              one.causes(),
              one.fedLater()));
    }
  }

  /** Adds a sentence that is its own line. */
  public void add(Label label, Rank rank, String sentence) {
    add(List.of(sentence), List.of(Line.of(label, rank, sentence)));
  }

  public List<String> sentences() {
    return List.copyOf(sentences);
  }

  /** The lines in the order of their labels; those of the mechanism keep their own order. */
  public List<Line> lines() {
    return lines.stream()
        .sorted(
            Comparator.comparing(
                line ->
                    switch (line.label()) {
                      case LOOP, SPREAD, ALSO -> Label.CHAIN;
                      default -> line.label();
                    }))
        .toList();
  }
}
