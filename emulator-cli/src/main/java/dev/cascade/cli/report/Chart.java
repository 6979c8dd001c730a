package dev.cascade.cli.report;

import java.util.List;

/**
 * A chart of a page.
 *
 * @param title the heading
 * @param note one sentence about it; empty if there is nothing to say
 * @param unit {@code s}, {@code B}, {@code /s} …; empty for plain numbers
 * @param lines the plotted lines
 * @param judged the property that checks the plotted value; empty if none does
 */
record Chart(String title, String note, String unit, List<Line> lines, String judged) {
  Chart {
    lines = List.copyOf(lines);
  }

  Chart(String title, String note, String unit, List<Line> lines) {
    this(title, note, unit, lines, "");
  }

  /**
   * A line of a chart.
   *
   * @param label the legend text
   * @param track index of its data on the page
   * @param column which of the track's columns
   * @param band whether the track's extremes are shaded
   * @param look style shared with lines of other charts
   */
  record Line(String label, int track, String column, boolean band, Look look) {
    Line(String label, int track, String column, boolean band) {
      this(label, track, column, band, Look.ANY);
    }

    /** A limit rather than something measured. */
    static Line bound(int track) {
      return new Line("bound", track, Sampler.VALUE, false, new Look(true, -1));
    }

    /** The line of a variant, which looks the same in all charts. */
    static Line variant(String name, int place, int track) {
      return new Line(name, track, Sampler.VALUE, false, new Look(false, place));
    }
  }

  /**
   * Style of a line, apart from its column.
   *
   * @param bound whether it is a limit
   * @param variant index of its variant: 0 for the base, -1 for none
   */
  record Look(boolean bound, int variant) {
    static final Look ANY = new Look(false, -1);
  }

  /**
   * Charts that belong together.
   *
   * @param name the charts' subject
   * @param open whether the group starts expanded
   * @param charts in their order
   * @param note a remark on the group; may be empty
   */
  record Group(String name, boolean open, List<Chart> charts, String note) {
    Group(String name, boolean open, List<Chart> charts) {
      this(name, open, charts, "");
    }
  }

  /**
   * A part of a page.
   *
   * @param title the heading
   * @param groups in their order
   */
  record Section(String title, List<Group> groups) {}
}
