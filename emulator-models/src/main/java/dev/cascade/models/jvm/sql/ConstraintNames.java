package dev.cascade.models.jvm.sql;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows PostgreSQL's rules for the names of constraints in one change of the schema. */
final class ConstraintNames {
  /** PostgreSQL's NAMEDATALEN, less the final zero. */
  private static final int MAX_NAME_BYTES = 63;

  private static final String NAME = "(" + Sql.NAME + ")";
  private static final Pattern TABLE =
      Pattern.compile("(?:create (?:\\w+ )*?|alter )table (?:if (?:not )?exists )?" + NAME);
  private static final Pattern OLD_NAME =
      Pattern.compile("\\b(?:drop|rename) constraint (?:if exists )?" + NAME);
  private static final Pattern NEW_NAME =
      Pattern.compile(
          "\\b(?:rename constraint \\S+ to|(?<!drop )constraint) " + NAME + "( unique| primary)?");
  private static final Pattern INDEX =
      Pattern.compile(
          "(?:drop|alter|create(?: unique)?) index (?:if (?:not )?exists )?"
              + NAME
              + "(?: rename to "
              + NAME
              + ")?");
  private static final Pattern UNNAMED_INDEX =
      Pattern.compile("(create (?:unique )?index) on " + NAME + " ?\\(([^()]*)\\)");
  private static final Pattern DOMAIN_CHECK =
      Pattern.compile("alter domain .* drop constraint (?:if exists )?" + NAME + ".*");

  /** Matches the names that H2 generates. */
  private static final Pattern GENERATED = Pattern.compile("CONSTRAINT_[0-9A-F_]+");

  private final Session session;
  private final Sql sql;
  private final Tables tables;

  /** The table that the statement creates or alters, with its schema; else empty. */
  private String table = "";

  private List<String> earlierNames = List.of();

  /** The names of the constraints in the table's schema, read when a default name is needed. */
  private final Set<String> takenNames = new TreeSet<>();

  ConstraintNames(Session session, Sql sql, Tables tables) {
    this.session = session;
    this.sql = sql;
    this.tables = tables;
  }

  private Stream<Constraint> all() {
    return Constraint.all(session.database.store).stream();
  }

  private Stream<Constraint> own() {
    return session.database.store.tables().stream()
        .filter(one -> Keys.nameOf(one).equals(table))
        .flatMap(one -> Constraint.of(one).stream());
  }

  private static String schemaOf(String relation) {
    return relation.substring(0, relation.indexOf('.'));
  }

  private String filled(String part) {
    return sql.filled(part, List.of());
  }

  /** Frees the names that the statement gives, and returns its SQL with H2's names. */
  String prepare() throws SQLException {
    String text = sql.text();
    Matcher target = TABLE.matcher(text);
    if (!target.lookingAt()) {
      refuseDefaultOfDomain();
      return forIndex();
    }
    table =
        sql.verb().equals("create") && !target.group(1).contains(".")
            ? session.schemas().get(0) + "." + sql.plain(target.group(1))
            : tables.resolve(target.group(1));
    for (Matcher name = NEW_NAME.matcher(text); name.find(); ) {
      free(sql.plain(name.group(1)), name.group(2) != null);
    }
    earlierNames = own().map(Constraint::h2Name).toList();
    Matcher old = OLD_NAME.matcher(text);
    if (!old.find()) {
      return filled(text);
    }
    String name = sql.plain(old.group(1));
    String h2Name =
        own().filter(one -> one.name().equals(name)).map(Constraint::h2Name).findAny().orElse(name);
    return filled(text.substring(0, old.start(1)))
        + Sql.quote("\"", h2Name)
        + filled(text.substring(old.end(1)));
  }

  /** Moves the constraint of another table aside, unless PostgreSQL would reject the name too. */
  private void free(String name, boolean isKey) throws SQLException {
    List<Constraint> namesakes =
        all()
            .filter(one -> one.schema().equals(schemaOf(table)) && one.name().equals(name))
            .toList();
    if (namesakes.stream().anyMatch(one -> one.table().equals(table) || (isKey && one.isKey()))) {
      return;
    }
    List<String> taken = namesakes.stream().map(Constraint::h2Name).toList();
    int number = 1;
    while (taken.contains(name + Constraint.TWIN + number)) {
      number++;
    }
    for (Constraint other : namesakes) {
      if (other.h2Name().equals(name)) {
        var unused = session.h2("alter", other.renaming(name + Constraint.TWIN + number));
      }
    }
  }

  /** In PostgreSQL the index of a key has the key's name, and any other has a default name. */
  private String forIndex() throws SQLException {
    Matcher unnamed = UNNAMED_INDEX.matcher(sql.text());
    if (unnamed.lookingAt()) {
      table = tables.resolve(unnamed.group(2));
      List<String> columns =
          Stream.of(unnamed.group(3).split(",", -1))
              .map(column -> sql.plain(column.strip().split(" ", 2)[0]))
              .toList();
      return unnamed.group(1)
          + " "
          + Sql.quote("\"", unusedName(columns, "idx"))
          + filled(sql.text().substring(unnamed.end(1)));
    }
    Matcher index = INDEX.matcher(sql.text());
    if (!index.lookingAt()) {
      return filled(sql.text());
    }
    String name = tables.resolve(index.group(1));
    Optional<Constraint> key =
        all().filter(one -> one.isKey() && name.equals(one.schema() + "." + one.name())).findAny();
    if (key.isEmpty() || session.database.relations(session).containsKey(name)) {
      return filled(sql.text());
    } else if (index.group(2) != null) {
      return key.get().renaming(sql.plain(index.group(2)));
    } else if (sql.verb().equals("drop")) {
      throw new SQLException("A constraint needs the index " + name + ".", "2BP01");
    } else if (sql.text().contains(" if not exists ")) {
      return "comment on schema compat is null";
    }
    return filled(sql.text());
  }

  private void refuseDefaultOfDomain() throws SQLException {
    Matcher drop = DOMAIN_CHECK.matcher(sql.text());
    if (drop.matches() && sql.plain(drop.group(1)).matches(".*_check\\d*")) {
      List<String> known =
          session
              .h2("select", "select constraint_name from information_schema.domain_constraints")
              .rows()
              .stream()
              .map(row -> String.valueOf(row.get(0)))
              .toList();
      String domain = sql.plain(sql.text().split(" ", -1)[2]).replaceFirst(".*\\.", "");
      if (!known.contains(sql.plain(drop.group(1)))
          && sql.plain(drop.group(1)).startsWith(domain + "_")) {
        throw new UnsupportedSqlException(
            "The check of a domain has no default name here. Maybe name it where it is created?");
      }
    }
  }

  /** Gives the statement's unnamed constraints their default names. It must have succeeded. */
  void nameNewConstraints() throws SQLException {
    // H2 adds a unique constraint of its own where a foreign key refers to a unique index.
    boolean addsUnique = TableNames.tokens(sql.text()).contains("unique");
    for (Constraint one : own().toList()) {
      if (GENERATED.matcher(one.h2Name()).matches()
          && !earlierNames.contains(one.h2Name())
          && !sql.quoted().contains(one.h2Name())
          && (addsUnique || !one.label().equals("key"))) {
        boolean namesColumns =
            switch (one.label()) {
              case "pkey" -> false;
              case "check" -> one.columns().size() == 1;
              default -> true;
            };
        var unused =
            session.h2(
                "alter",
                one.renaming(unusedName(namesColumns ? one.columns() : List.of(), one.label())));
      }
    }
  }

  /** Follows ChooseRelationName and ChooseConstraintName in PostgreSQL's source. */
  private String unusedName(List<String> columns, String label) throws SQLException {
    String schema = schemaOf(table);
    boolean isIndex = !List.of("fkey", "check").contains(label);
    if (takenNames.isEmpty()) {
      all()
          .filter(one -> one.schema().equals(schema))
          .map(Constraint::name)
          .forEach(takenNames::add);
    }
    for (int number = 0; ; number++) {
      String name =
          defaultName(
              table.substring(schema.length() + 1),
              String.join("_", columns),
              number == 0 ? label : label + number);
      boolean meetsRelation =
          isIndex && session.database.relations(session).containsKey(schema + "." + name);
      if (!meetsRelation && takenNames.add(name)) {
        return name;
      }
    }
  }

  /** Joins the parts, and shortens the longer of the first two, as makeObjectName does. */
  static String defaultName(String table, String columns, String label) {
    int room = MAX_NAME_BYTES - label.length() - (columns.isEmpty() ? 1 : 2);
    int tableBytes = bytesOf(table);
    int columnBytes = bytesOf(columns);
    while (tableBytes + columnBytes > room) {
      if (tableBytes > columnBytes) {
        tableBytes--;
      } else {
        columnBytes--;
      }
    }
    return Stream.of(clipped(table, tableBytes), clipped(columns, columnBytes), label)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("_"));
  }

  private static String clipped(String name, int bytes) {
    String rest = name;
    while (bytesOf(rest) > bytes) {
      rest = rest.substring(0, rest.offsetByCodePoints(rest.length(), -1));
    }
    return rest;
  }

  private static int bytesOf(String name) {
    return name.getBytes(StandardCharsets.UTF_8).length;
  }
}
