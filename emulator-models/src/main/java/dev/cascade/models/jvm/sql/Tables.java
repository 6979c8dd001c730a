package dev.cascade.models.jvm.sql;

import dev.cascade.models.jvm.sql.Lock.Kind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Locks the tables of one statement. H2 commits at each change of the schema, so until that
 * transaction ends, others must wait for its changes, overlook them, or be refused.
 */
final class Tables {
  private static final String LIST =
      "(" + Sql.NAME + "(?:(?: as)?(?: " + Sql.NAME + ")? ?, ?" + Sql.NAME + ")*)";
  private static final Pattern USED =
      Pattern.compile("(?:\\b(?:from|join|into|update|using)|^table) (?=\\(*" + LIST + ")");
  private static final Pattern CREATED =
      Pattern.compile("^create (?:table|view|sequence) (?:if not exists )?" + LIST);
  private static final Pattern CHANGED =
      Pattern.compile(
          "^(?:(?:alter|drop|create or replace) (?:table|view|index|sequence)|truncate(?: table)?) (?:if exists )?"
              + LIST);
  private static final Pattern FROZEN =
      Pattern.compile("(?:^create (?:unique )?index .*?\\bon|\\breferences) (" + Sql.NAME + ")");
  private static final Pattern NEW_FOREIGN_KEY =
      Pattern.compile(" add (constraint \\S+ )?foreign key");
  private static final Pattern CATALOG =
      Pattern.compile(
          "\\b(pg_(catalog|class|tables)|information_schema|compat\\.(?!pg_)\\w+|nextval)\\b");

  private final Session session;
  private final Sql sql;

  Tables(Session session, Sql sql) {
    this.session = session;
    this.sql = sql;
  }

  private Map<String, String> relations() throws SQLException {
    return session.database.relations(session);
  }

  /** Returns the name of a table with its schema. */
  String resolve(String written) throws SQLException {
    String name = sql.plain(written);
    return name.contains(".")
        ? name
        : session.schemas().stream()
            .map(schema -> schema + "." + name)
            .filter(relations()::containsKey)
            .findFirst()
            .orElse(session.schemas().get(0) + "." + name);
  }

  private List<String> find(Pattern pattern, String text) throws SQLException {
    List<String> names = new ArrayList<>();
    for (Matcher list = pattern.matcher(text); list.find(); ) {
      for (String item : list.group(1).split(",", -1)) {
        names.add(resolve(item.strip().split(" ", 2)[0]));
      }
    }
    return names;
  }

  /** Returns each use of a table in a part of the statement, and some words that are no tables. */
  List<String> usedIn(String text) throws SQLException {
    return withSources(find(USED, text));
  }

  private List<String> withSources(List<String> names) throws SQLException {
    List<String> all = new ArrayList<>(names);
    Set<String> expanded = new TreeSet<>();
    for (int i = 0; i < all.size(); i++) {
      if (expanded.add(all.get(i))) {
        for (Sql source : Sql.parse(relations().getOrDefault(all.get(i), ""))) {
          all.addAll(new Tables(session, source).find(USED, source.text()));
        }
      }
    }
    return all;
  }

  private List<String> elsewhere(Kind kind) {
    return session
        .others()
        .filter(Session::isMigrating)
        .flatMap(other -> other.locks.names(kind).stream())
        .toList();
  }

  private void lock(Lock lock) throws SQLException {
    if (elsewhere(Kind.CREATED).contains(lock.name())) {
      if (sql.text().contains(" if exists ")) {
        throw seenEarly(lock.name());
      }
      throw new SQLException("The table " + lock.name() + " does not exist.", "42P01");
    }
    session.locks.take(lock);
    if (elsewhere(Kind.EXPOSED).contains(lock.name())) {
      throw seenEarly(lock.name());
    }
  }

  private static UnsupportedSqlException seenEarly(String table) {
    return new UnsupportedSqlException(
        "A statement would see uncommitted changes of %s, as H2 commits at each change of the schema. Maybe give that change its own transaction, or migrate before the load?"
            .formatted(table));
  }

  void lockForUse() throws SQLException {
    for (String name : usedIn(sql.text())) {
      lock(Kind.TABLE.shared(name));
    }
    if (sql.verb().equals("insert")) { // its trigger could only wait by a second attempt
      for (String target : find(USED, Sql.outline(sql.text())).stream().limit(1).toList()) {
        session.locks.await(Kind.WRITTEN.shared(target));
      }
    }
  }

  /** Takes the locks for a change of the schema. */
  void lockForChange() throws SQLException {
    for (String name : find(CREATED, sql.text())) {
      if (elsewhere(Kind.CREATED).contains(name)) {
        session.locks.await(Kind.CREATED.exclusive(name));
        throw new SQLException("Another transaction has created " + name + ".", "23505");
      } else if (relations().containsKey(name)) {
        return;
      }
    }
    Kind kind = NEW_FOREIGN_KEY.matcher(sql.text()).find() ? Kind.WRITTEN : Kind.TABLE;
    List<String> changed = find(CHANGED, sql.text());
    for (String name : sql.text().startsWith("drop index") ? withSources(changed) : changed) {
      if (relations().containsKey(name) || elsewhere(Kind.ALTERED).contains(name)) {
        lock(kind.exclusive(name));
        session.locks.add(Kind.ALTERED.shared(name));
      }
    }
    for (String name : find(FROZEN, sql.text())) {
      lock(Kind.TABLE.shared(name));
      lock(Kind.WRITTEN.exclusive(name));
      session.locks.add(Kind.ALTERED.shared(name));
    }
  }

  /** Notes the effects of a change, given the relations before it. */
  void noteChange(Set<String> before) throws SQLException {
    Locks locks = session.locks;
    locks.names(Kind.WRITTEN).forEach(name -> locks.add(Kind.EXPOSED.shared(name)));
    List<String> replaced = locks.names(Kind.DELETED);
    for (String name : relations().keySet()) {
      if (!before.contains(name) && !replaced.contains(name)) {
        locks.add(Kind.CREATED.shared(name));
      }
    }
    for (String name : before) {
      if (!relations().containsKey(name)) {
        List.of(Kind.TABLE.exclusive(name), Kind.ALTERED.shared(name), Kind.DELETED.shared(name))
            .forEach(locks::add);
      }
    }
  }

  /** Returns the statement with lists of tables that lack the uncommitted ones. */
  Sql withoutNewTables() {
    List<String> hidden = elsewhere(Kind.CREATED);
    if (hidden.isEmpty()) {
      return sql;
    }
    String isOld =
        Matcher.quoteReplacement(
            hidden.stream()
                .map(name -> Sql.quote("'", name))
                .collect(Collectors.joining(",", " not in (", "))")));
    return sql.with(
        sql.text()
            .replaceAll(
                "\\b(pg_catalog\\.)?pg_class\\b",
                "(select c.* from $0 c join pg_catalog.pg_namespace n on n.oid = relnamespace where nspname || '.' || relname"
                    + isOld)
            .replaceAll(
                "\\binformation_schema\\.(table|sequence)s\\b",
                "(select * from $0 where $1_schema || '.' || $1_name" + isOld));
  }

  /** Refuses a query of the catalog that names or finds a table with an uncommitted definition. */
  void checkCatalog(List<String> parameters, Result result) {
    if (session.others().noneMatch(Session::isMigrating) || !CATALOG.matcher(sql.text()).find()) {
      return;
    }
    List<String> created = elsewhere(Kind.CREATED);
    boolean hidesNewTables = !withoutNewTables().equals(sql);
    String text = sql.filled(sql.text(), parameters);
    for (String table :
        Stream.concat(created.stream(), elsewhere(Kind.ALTERED).stream()).toList()) {
      String name = table.substring(table.indexOf('.') + 1);
      if (!(hidesNewTables && created.contains(table))
          && (text.contains(Sql.quote("'", name))
              || text.contains(Sql.quote("'", table))
              || result.rows().stream().anyMatch(row -> row.contains(name)))) {
        throw seenEarly(table);
      }
    }
  }
}
