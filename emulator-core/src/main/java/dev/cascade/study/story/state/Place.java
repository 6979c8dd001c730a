package dev.cascade.study.story.state;

import dev.cascade.engine.story.Table;
import java.util.Comparator;
import java.util.Locale;

/** A table, key, topic or kind of call. Its name has a star for each id. */
record Place(String store, Table.Unit unit, String name) implements Comparable<Place> {
  private static final Comparator<Place> ORDER =
      Comparator.comparing(Place::store).thenComparing(Place::name).thenComparing(Place::unit);

  /** One of its columns. */
  record Field(Place place, String name) {
    String text() {
      return place.text() + "." + name;
    }

    /** Whether it is neither a header nor an id of its place's name. */
    boolean isData() {
      return !name.startsWith(Row.HEADER) && !name.startsWith(Item.ID_OF_NAME);
    }
  }

  /** As an approval's {@code ignore} names it. */
  String text() {
    return store + " " + name;
  }

  /** As in "2 rows". */
  String counted(int count) {
    return count + " " + unit.name().toLowerCase(Locale.ROOT) + (count == 1 ? "" : "s");
  }

  @Override
  public int compareTo(Place other) {
    return ORDER.compare(this, other);
  }
}
