package dev.cascade.cli.report;

import dev.cascade.cli.report.MapLayout.Places;
import dev.cascade.cli.report.MapLayout.Spot;
import java.util.List;
import java.util.Locale;

/** Draws the system map's boxes and arrows for one layout and one moment. */
final class MapDrawing {
  private static final double LINE = 15;
  private static final double NAME = 17;
  private static final double BAR = 5;
  private static final double INSET = 9;
  private static final double HEAD = 7;

  /** Upper estimate of a character's width, in pixels. */
  private static final double LETTER = 7.2;

  private final Html html;
  private final Places places;

  /**
   * A box as it is drawn.
   *
   * @param name the box's name
   * @param title the tooltip
   * @param style {@code user} or empty
   * @param lines the lines of text
   * @param full the share of its threads that are busy; NaN if it has none
   * @param mark label of the step applied to it; empty if none
   * @param markStyle CSS class of that label
   */
  record Box(
      String name,
      String title,
      String style,
      List<Text> lines,
      double full,
      String mark,
      String markStyle) {}

  /** A line in a box, and whether it reports harm. */
  record Text(String words, boolean isHurt) {}

  /**
   * An arrow as it is drawn.
   *
   * @param title the tooltip
   * @param from index of the calling box
   * @param to index of the called box
   * @param rate request rate label; may be empty
   * @param failed failure label
   * @param style {@code failing}, {@code idle}, {@code control} or empty
   */
  record Arrow(String title, int from, int to, String rate, String failed, String style) {}

  MapDrawing(Html html, Places places) {
    this.html = html;
    this.places = places;
  }

  /** Returns the height of a box with the given number of lines and an optional bar. */
  static double height(int lines, boolean hasBar) {
    return NAME + lines * LINE + (hasBar ? BAR + 12 : 8);
  }

  void draw(String words, List<Box> boxes, List<Arrow> arrows) {
    String size = "0 0 %s %s".formatted(number(places.width()), number(places.height()));
    html.open(
        "svg",
        "class",
        places.isAcross() ? "map across" : "map down",
        "viewBox",
        size,
        "width",
        number(places.width()),
        "role",
        "img",
        "aria-label",
        words);
    for (int i = 0; i < arrows.size(); i++) {
      arrow(i, arrows.get(i));
    }
    for (int i = 0; i < boxes.size(); i++) {
      box(i, boxes.get(i));
    }
    html.close("svg");
  }

  private void box(int place, Box box) {
    Spot spot = places.spots().get(place);
    double x = spot.x();
    double y = spot.y();
    double width = places.boxWidth();
    html.open("g", "class", ("box " + box.style()).strip(), "data-box", Integer.toString(place));
    html.element("title", box.title());
    double height = spot.height();
    rect("frame", x, y, width, height, 7);
    if (!Double.isNaN(box.full())) {
      rect("room", x + INSET, y + height - BAR - 5, width - 2 * INSET, BAR, 2);
      rect("busy", x + INSET, y + height - BAR - 5, (width - 2 * INSET) * box.full(), BAR, 2);
    }
    text("name", x + INSET, y + NAME, shortened(box.name(), width - 2 * INSET));
    for (int i = 0; i < box.lines().size(); i++) {
      Text line = box.lines().get(i);
      text(
          line.isHurt() ? "line hurt" : "line", x + INSET, y + NAME + (i + 1) * LINE, line.words());
    }
    text(("mark " + box.markStyle()).strip(), x + 2, y - 5, box.mark());
    html.close("g");
  }

  private static String shortened(String name, double width) {
    int most = (int) (width / LETTER);
    return name.length() <= most ? name : name.substring(0, most - 1) + "…";
  }

  /** A curve from an edge of one box to the opposite edge of another. */
  private void arrow(int place, Arrow arrow) {
    Spot from = places.spots().get(arrow.from());
    Spot to = places.spots().get(arrow.to());
    double width = places.boxWidth();
    boolean sideways =
        places.isAcross() ? Math.abs(from.x() - to.x()) > 1 : Math.abs(from.y() - to.y()) < 1;
    double[] start;
    double[] end;
    if (sideways) {
      boolean right = to.x() > from.x();
      start = new double[] {from.x() + (right ? width : 0), from.y() + from.height() / 2};
      end = new double[] {to.x() + (right ? 0 : width), to.y() + to.height() / 2};
    } else {
      boolean down = to.y() > from.y();
      start = new double[] {from.x() + width / 2, from.y() + (down ? from.height() : 0)};
      end = new double[] {to.x() + width / 2, to.y() + (down ? 0 : to.height())};
    }
    double bendX = sideways ? (end[0] - start[0]) / 2 : 0;
    double bendY = sideways ? 0 : (end[1] - start[1]) / 2;
    html.open(
        "g", "class", ("arrow " + arrow.style()).strip(), "data-arrow", Integer.toString(place));
    html.element("title", arrow.title());
    path(
        "way",
        "M%s %sC%s %s %s %s %s %s",
        start[0],
        start[1],
        start[0] + bendX,
        start[1] + bendY,
        end[0] - bendX,
        end[1] - bendY,
        end[0],
        end[1]);
    double back = HEAD * Math.signum(sideways ? bendX : bendY);
    double half = HEAD / 2;
    path(
        "head",
        "M%s %sL%s %sL%s %sZ",
        end[0],
        end[1],
        sideways ? end[0] - back : end[0] - half,
        sideways ? end[1] - half : end[1] - back,
        sideways ? end[0] - back : end[0] + half,
        sideways ? end[1] + half : end[1] - back);
    double x = (start[0] + end[0]) / 2 + (sideways ? 0 : 6);
    double y = (start[1] + end[1]) / 2;
    text("rate", x, sideways ? y - 5 : y, arrow.rate());
    text("failed", x, y + 13, arrow.failed());
    html.close("g");
  }

  private void rect(String style, double x, double y, double width, double height, double round) {
    html.open(
        "rect",
        "class",
        style,
        "x",
        number(x),
        "y",
        number(y),
        "width",
        number(width),
        "height",
        number(height),
        "rx",
        number(round));
    html.close("rect");
  }

  private void text(String style, double x, double y, String text) {
    html.element("text", text, "class", style, "x", number(x), "y", number(y));
  }

  private void path(String style, String pattern, double... numbers) {
    Object[] texts = new Object[numbers.length];
    for (int i = 0; i < numbers.length; i++) {
      texts[i] = number(numbers[i]);
    }
    html.open("path", "class", style, "d", pattern.formatted(texts)).close("path");
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.1f", value).replaceFirst("\\.0$", "");
  }
}
