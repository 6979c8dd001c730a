package dev.cascade.engine.story;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Rows of a store that have the same columns: of a table, a key or a topic. */
public record Table(Head head, List<List<@Nullable String>> rows) {
  /** The column that marks a value which expires. */
  public static final String EXPIRES = "(expires)";

  /** The kind of its rows. */
  public enum Unit {
    ROW,
    VALUE,
    MESSAGE,
    CALL
  }

  /** The column that hands out the values of an id. */
  public record Owner(String table, String column) {}

  /**
   * All but its rows.
   *
   * @param store the name of an entry
   * @param times the columns that the catalog knows as times
   * @param owners those that it knows as ids
   */
  public record Head(
      String store,
      Unit unit,
      String name,
      List<String> columns,
      List<String> times,
      Map<String, Owner> owners) {}
}
