package dev.cascade.models.jvm.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Refuses the errors that H2 gives for statements that PostgreSQL may accept. A service would take
 * them for its own mistakes.
 */
final class FalseErrors {
  private static final Pattern STRING = Pattern.compile("(?:'[^']*+')++");
  private static final Pattern MISSING = Pattern.compile("^\\w+ \"(.*?)\" not found");
  private static final Pattern BUILT_IN_COLUMN =
      Pattern.compile("column\\d+|tableoid|cmin|cmax|\\?column\\?");
  private static final Pattern SUBQUERY = Pattern.compile("\\( ?(select|values|with|table)\\b");
  private static final Pattern JOINED_CHANGE =
      Pattern.compile("(update .* from|delete .* using) .*");
  private static final Pattern TEMPORARY =
      Pattern.compile(
          "create (?:global |local )?temp(?:orary)? table (?:if not exists )?(" + Sql.NAME + ")");

  private final Session session;
  private final Sql sql;
  private final SQLException error;
  private final String message;

  FalseErrors(Session session, Sql sql, SQLException error) {
    this.session = session;
    this.sql = sql;
    this.error = error;
    message = Errors.messageOf(error);
  }

  /** Returns the name of the temporary table that a statement creates, or an empty text. */
  static String temporaryTableOf(Sql sql) {
    Matcher table = TEMPORARY.matcher(sql.text());
    return table.lookingAt() ? sql.plain(table.group(1)) : "";
  }

  /** Returns only if PostgreSQL rejects the statement too. */
  void refuse(List<String> parameters) throws SQLException {
    switch (error.getErrorCode()) {
      case 22001 ->
          refuseIf(
              mayFit(parameters),
              "H2 counts an emoji as two characters, and cuts off no trailing spaces. Maybe widen the column?");
      case Errors.DUPLICATE_KEY -> refuseDuplicate();
      case 42101 ->
          refuseIf(
              !temporaryTableOf(sql).isEmpty()
                  && !session.temporaryTables.contains(temporaryTableOf(sql)),
              "In H2 a temporary table shares its name with all sessions. Maybe give each its own name?");
      case 42102, 42103, 42104 ->
          refuseIf(
              maybeSequence(),
              "H2 reads no sequence as a table, and that of a serial column has no default name. Maybe create the sequence yourself, and use nextval?");
      case 42121 ->
          refuseIf(
              SUBQUERY.matcher(sql.text()).find(),
              "H2 demands distinct names for the columns of a subquery. Maybe give them aliases?");
      case Errors.UNKNOWN_COLUMN ->
          refuseIf(
              mayKnowColumn(),
              "PostgreSQL may know this name, as a whole row or from another part of the statement. Maybe use plain joins, and give each column a name?");
      default -> {}
    }
  }

  private void refuseIf(boolean mayBeValid, String reason) {
    if (mayBeValid) {
      throw new UnsupportedSqlException("H2 says: " + message + "\n" + reason);
    }
  }

  private boolean mayFit(List<String> parameters) {
    List<String> strings = new ArrayList<>(sql.quoted());
    for (String parameter : parameters) {
      STRING
          .matcher(parameter)
          .results()
          .map(one -> parameter.substring(one.start() + 1, one.end() - 1).replace("''", "'"))
          .forEach(strings::add);
    }
    return LongString.in(message).filter(string -> string.mayFit(strings)).isPresent();
  }

  private void refuseDuplicate() throws SQLException {
    if (Upsert.MATCHED_TWICE.matcher(message).find()) {
      if (sql.verb().equals("merge") && !sql.text().contains(" matched and ")) {
        throw new SQLException("MERGE command cannot affect row a second time", "21000");
      }
      throw new UnsupportedSqlException(
          "Several rows of the source match one row of the target, which H2 rejects. Maybe remove the duplicates from the source?");
    }
  }

  /** Returns the name that H2 has not found, with its qualifier. */
  private String missing() {
    Matcher name = MISSING.matcher(message);
    return name.find() ? name.group(1).replace("\"", "") : "";
  }

  private static String lastPartOf(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  private List<String> column(String query) throws SQLException {
    return session.h2("select", query).rows().stream()
        .map(row -> String.valueOf(row.get(0)))
        .toList();
  }

  private boolean maybeSequence() throws SQLException {
    String name = lastPartOf(missing());
    String literal = Sql.quote("'", name);
    if (!column("select 1 from information_schema.sequences where sequence_name = " + literal)
        .isEmpty()) {
      return true;
    }
    // The name stays if its table or its column is renamed.
    return name.matches(".+_.+_seq\\d*")
        && !column(
                "select 1 from information_schema.columns where is_identity = 'YES' and (locate(left(table_name, 29), %s) = 1 or locate('_' || column_name || '_seq', %s) > 0 and locate(table_name, %s) > 0)"
                    .formatted(literal, literal, literal))
            .isEmpty();
  }

  /** Whether H2 may look for the name in other tables than PostgreSQL. */
  private boolean hasScopes(List<String> tokens, String name) {
    String outline = Sql.outline(sql.text());
    if (JOINED_CHANGE.matcher(outline).matches() && tokens.contains("returning")) {
      return true;
    } else if (!SUBQUERY.matcher(sql.text()).find()) {
      return false;
    }
    // H2 runs a joined change as a merge, whose source is a subquery.
    return JOINED_CHANGE.matcher(outline).matches()
        || sql.verb().equals("merge")
        || HiddenColumns.mayHide(tokens, token -> sql.plain(lastPartOf(token)).equals(name));
  }

  private boolean mayKnowColumn() throws SQLException {
    String name = lastPartOf(missing());
    if (BUILT_IN_COLUMN.matcher(name).matches()) {
      return true;
    }
    List<String> tables = TableNames.in(sql.text());
    List<String> tokens = TableNames.tokens("( " + sql.text() + " )");
    boolean hasScopes = hasScopes(tokens, name);
    for (int i = 1; i < tokens.size() - 1; i++) {
      String token = tokens.get(i);
      if (token.length() > 1 || Character.isLetter(token.charAt(0))) {
        String previous = tokens.get(tokens.get(i - 1).equals("as") ? i - 2 : i - 1);
        boolean isRow =
            sql.plain(token).equals(missing())
                && (tables.contains(token) || tables.contains(previous));
        boolean isLabel =
            sql.plain(token).equals(name)
                && (List.of(")", "as").contains(tokens.get(i - 1))
                    || tokens.get(i + 1).equals("("));
        if (isRow || (hasScopes && isLabel)) {
          return true;
        }
      }
    }
    if (!hasScopes) {
      return false;
    }
    List<String> owners =
        column(
            "select table_schema || '.' || table_name from information_schema.columns where column_name = "
                + Sql.quote("'", name));
    return new Tables(session, sql).usedIn(sql.text()).stream().anyMatch(owners::contains);
  }
}
