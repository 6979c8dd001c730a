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
  private static final String LIST = "(" + Sql.NAME + "(?: , " + Sql.NAME + ")*)";
  private static final Pattern WITH_QUERY =
      Pattern.compile(
          "(?:\\bwith(?: recursive)?|\\) ,) (" + Sql.NAME + ") (?:\\([^()]*\\) )?as \\(");
  private static final Pattern CREATED =
      Pattern.compile("^create (?:table|view|sequence) (?:if not exists )?" + LIST);
  private static final Pattern CHANGED =
      Pattern.compile(
          "^(?:(?:alter|drop|create or replace) (?:table|view|index|sequence)|truncate(?: table)?) (?:if exists )?"
              + LIST);
  private static final Pattern FROZEN =
      Pattern.compile("(?:^create (?:unique )?index .*?\\bon|\\breferences) (" + Sql.NAME + ")");
  private static final Pattern REFERENCED =
      Pattern.compile("\\breferences (" + Sql.NAME + ") ?\\((.*?)\\)");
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
    int dot = written.lastIndexOf('.');
    if (dot >= 0) {
      return sql.plain(written.substring(written.lastIndexOf('.', dot - 1) + 1));
    }
    String name = sql.plain(written);
    List<String> found = new ArrayList<>();
    for (String schema : session.schemas()) {
      if (exists(schema + "." + name)) {
        found.add(schema + "." + name);
      }
    }
    if (found.size() > 1 && elsewhere(Kind.CREATED).contains(found.get(0))) {
      throw seenEarly(found.get(0));
    }
    return found.isEmpty() ? session.schemas().get(0) + "." + name : found.get(0);
  }

  /** A dropped table exists until that is committed. */
  private boolean exists(String name) throws SQLException {
    return relations().containsKey(name) || elsewhere(Kind.ALTERED).contains(name);
  }

  private List<String> find(Pattern pattern) throws SQLException {
    List<String> names = new ArrayList<>();
    for (Matcher list = pattern.matcher(String.join(" ", TableNames.tokens(sql.text())));
        list.find(); ) {
      for (String item : list.group(1).split(" , ", -1)) {
        names.add(resolve(item));
      }
    }
    return names;
  }

  private List<String> namedIn(String text) throws SQLException {
    List<String> names = new ArrayList<>();
    for (String written : TableNames.in(text)) {
      names.add(resolve(written));
    }
    return names;
  }

  /** Returns each use of a table in a part of the statement, and in the views that it uses. */
  List<String> usedIn(String text) throws SQLException {
    return withSources(namedIn(text));
  }

  private List<String> withSources(List<String> names) throws SQLException {
    List<String> all = new ArrayList<>(names);
    Set<String> expanded = new TreeSet<>();
    for (int i = 0; i < all.size(); i++) {
      if (expanded.add(all.get(i))) {
        for (Sql source : Sql.parse(relations().getOrDefault(all.get(i), ""))) {
          all.addAll(new Tables(session, source).namedIn(source.text()));
        }
      }
    }
    return all;
  }

  private List<String> elsewhere(Kind kind) {
    return elsewhere(session, kind);
  }

  private static List<String> elsewhere(Session session, Kind kind) {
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
    refuseExposed(session, lock.name());
  }

  static void refuseExposed(Session session, String table) {
    if (elsewhere(session, Kind.EXPOSED).contains(table)) {
      throw seenEarly(table);
    }
  }

  private static UnsupportedSqlException seenEarly(String table) {
    return new UnsupportedSqlException(
        "A statement would see uncommitted changes of %s, as H2 commits at each change of the schema. Maybe give that change its own transaction, or migrate before the load?"
            .formatted(table));
  }

  void lockForUse() throws SQLException {
    refuseUnclearNames();
    long waits;
    do { // after a wait, a name or a view may lead to other tables
      waits = session.locks.waits();
      for (String name : usedIn(sql.text())) {
        if (waits == session.locks.waits()) {
          lock(Kind.TABLE.shared(name));
        }
      }
    } while (waits != session.locks.waits());
    if (sql.verb().equals("insert")) { // its trigger could only wait by a second attempt
      for (String target : namedIn(sql.text()).stream().limit(1).toList()) {
        session.locks.await(Kind.WRITTEN.shared(target));
      }
    }
  }

  private void refuseUnclearNames() throws SQLException {
    if (sql.text().contains("u&\"")) {
      throw new UnsupportedSqlException(
          "It reads no Unicode escapes in names. Maybe write the letters themselves?");
    }
    for (String name : sql.text().contains("with") ? find(WITH_QUERY) : List.<String>of()) {
      if (exists(name)) {
        throw new UnsupportedSqlException(
            "A WITH query has the name of %s, and H2 may confuse them. Maybe rename the query?"
                .formatted(name));
      }
    }
  }

  /** Takes the locks for a change of the schema. */
  void lockForChange() throws SQLException {
    for (String name : find(CREATED)) {
      if (elsewhere(Kind.CREATED).contains(name)) {
        session.locks.await(Kind.CREATED.exclusive(name));
        throw new SQLException("Another transaction has created " + name + ".", "23505");
      } else if (relations().containsKey(name)) {
        return;
      }
    }
    Kind kind = NEW_FOREIGN_KEY.matcher(sql.text()).find() ? Kind.WRITTEN : Kind.TABLE;
    List<String> changed = find(CHANGED);
    for (String name : sql.text().startsWith("drop index") ? withSources(changed) : changed) {
      if (exists(name)) {
        lock(kind.exclusive(name));
        session.locks.add(Kind.ALTERED.shared(name));
      }
    }
    for (String name : find(FROZEN)) {
      lock(Kind.TABLE.shared(name));
      lock(Kind.WRITTEN.exclusive(name));
      session.locks.add(Kind.ALTERED.shared(name));
    }
  }

  /** Whether the columns that each new foreign key names have a unique index. */
  boolean referencesUniqueKeys() throws SQLException {
    for (Matcher key = REFERENCED.matcher(sql.text()); key.find(); ) {
      Set<String> columns =
          Stream.of(key.group(2).split(",", -1))
              .map(sql::plain)
              .collect(Collectors.toCollection(TreeSet::new));
      if (!session.database.uniqueKeys(resolve(key.group(1))).contains(columns)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the parent of each foreign key, if the change may drop one. */
  List<String> parentsAtRisk() throws SQLException {
    return TableNames.tokens(sql.text()).contains("drop") ? Database.parents(session) : List.of();
  }

  /** Notes the effects of a change, given the relations and {@link #parentsAtRisk} before it. */
  void noteChange(Set<String> before, List<String> parents) throws SQLException {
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
        lockAfterChange(name);
        locks.add(Kind.DELETED.shared(name));
      }
    }
    List<String> formerParents = new ArrayList<>(parents);
    parentsAtRisk().forEach(formerParents::remove);
    formerParents.forEach(this::lockAfterChange);
  }

  /** Locks a table that the change has affected, maybe without naming it. */
  private void lockAfterChange(String name) {
    if (!session.locks.isFree(Kind.TABLE.exclusive(name))) {
      throw new UnsupportedSqlException(
          "A drop also affects %s, and H2 has not waited for its users. Maybe migrate before the load?"
              .formatted(name));
    }
    session.locks.add(Kind.TABLE.exclusive(name));
    session.locks.add(Kind.ALTERED.shared(name));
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
