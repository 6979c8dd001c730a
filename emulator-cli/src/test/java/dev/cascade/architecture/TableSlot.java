package dev.cascade.architecture;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The place of a generated table in a page: from {@code <!-- KIND NAME -->} to {@code <!-- end
 * -->}.
 *
 * <ul>
 *   <li>{@code settings of}, {@code metrics of} and {@code events of} name a model.
 *   <li>{@code group of} names a record of settings, such as {@code node.QueueSpec}.
 *   <li>{@code metrics like} and {@code events like} name one that several models have, and stand
 *       for all that exactly these models have.
 * </ul>
 *
 * @param heading the last heading above it
 * @param text its present content
 */
record TableSlot(Path page, String heading, String kind, String name, String text) {
  private static final Pattern MARKED =
      Pattern.compile(
          "(?s)<!-- ((?:settings|metrics|events|index|group|stacks) (?:of|like)) (\\S+) -->\\n(.*?)<!-- end -->");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

  static List<TableSlot> in(Path page) {
    String text = Tree.text(page);
    List<TableSlot> slots = new ArrayList<>();
    for (MatchResult found : MARKED.matcher(text).results().toList()) {
      String heading =
          HEADING
              .matcher(text)
              .region(0, found.start())
              .results()
              .map(one -> one.group(1))
              .reduce("", (earlier, later) -> later);
      slots.add(new TableSlot(page, heading, found.group(1), found.group(2), found.group(3)));
    }
    return slots;
  }

  String markedAround(String table) {
    return "<!-- %s %s -->\n%s<!-- end -->".formatted(kind, name, table);
  }

  /** A Markdown link from this page to the other slot's heading. */
  String linkTo(TableSlot other) {
    String anchor =
        other.heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    return "[%s](%s#%s)"
        .formatted(other.heading, other.page.equals(page) ? "" : pathTo(other.page), anchor);
  }

  String pathTo(Path other) {
    return page.resolveSibling("").relativize(other).toString().replace('\\', '/');
  }
}
