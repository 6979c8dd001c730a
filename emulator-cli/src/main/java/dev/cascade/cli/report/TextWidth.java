package dev.cascade.cli.report;

import dev.cascade.cli.report.MapCells.Cell;
import dev.cascade.cli.report.MapCells.Look;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Estimates the width of the system map's texts in pixels, for the font sizes of map.css. The
 * letters are those of DejaVu Sans, which is wider than other system fonts.
 */
final class TextWidth {

  private static final double LINE_PIXELS = 11.5;
  private static final double NAME_PIXELS = 13;
  private static final double BOLD = 1.13;

  private TextWidth() {}

  static double ofName(String name) {
    return BOLD * NAME_PIXELS * ems(name);
  }

  static double ofLine(String text) {
    return LINE_PIXELS * ems(text);
  }

  /** The greatest width that a line of several pieces has at any moment. */
  static double widest(List<Cell> pieces) {
    double widest = 0;
    for (int at = 0; at < pieces.get(0).looks().size(); at++) {
      double width = 0;
      for (Cell piece : pieces) {
        Look look = piece.at(at);
        width += (look.style().isEmpty() ? 1 : BOLD) * ofLine(look.text());
      }
      widest = Math.max(widest, width);
    }
    return widest;
  }

  /** Shortens a text to fit a width. */
  static String fitted(String text, double width, ToDoubleFunction<String> measure) {
    String fitted = text;
    for (int end = text.length() - 1;
        end > 0 && measure.applyAsDouble(fitted) > width + 0.01;
        end--) {
      fitted = text.substring(0, end) + "…";
    }
    return fitted;
  }

  private static double ems(String text) {
    return text.chars().mapToDouble(TextWidth::em).sum();
  }

  private static double em(int letter) {
    if (" \u00A0ijl.,:/|'".indexOf(letter) >= 0) {
      return 0.32;
    } else if ("frt-()".indexOf(letter) >= 0) {
      return 0.41;
    } else if (letter == '●' || letter == '○') {
      return 0.88;
    } else if (letter > '~' || "mwMW%@".indexOf(letter) >= 0) {
      return 0.97;
    }
    return Character.isUpperCase(letter) ? 0.76 : 0.63;
  }
}
