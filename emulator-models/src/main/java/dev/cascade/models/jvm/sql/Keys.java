package dev.cascade.models.jvm.sql;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Guards foreign keys. Unlike PostgreSQL, H2 does not lock the parent of a new row, so a concurrent
 * delete leaves an orphan. That is refused.
 */
final class Keys {
  /** Gives the table and the parent of each foreign key, and a query for its orphans. */
  private static final String FOREIGN_KEYS =
      """
      select fktable_name, pktable_name,
        'select 1 from ' || quote_ident(fktable_schem) || '.' || quote_ident(fktable_name)
        || ' c where (' || listagg('c.' || quote_ident(fkcolumn_name), ',')
        || ') is not null and not exists (select 1 from '
        || quote_ident(pktable_schem) || '.' || quote_ident(pktable_name) || ' p where '
        || listagg('p.' || quote_ident(pkcolumn_name) || '=c.' || quote_ident(fkcolumn_name), ' and ')
        || ') limit 1'
      from compat.foreign_keys
      group by fk_name, fktable_schem, fktable_name, pktable_schem, pktable_name
      """;

  private volatile @Nullable List<List<@Nullable String>> known;

  void schemaChanged() {
    known = null;
  }

  private List<List<@Nullable String>> all(Session session) throws SQLException {
    List<List<@Nullable String>> keys = known;
    if (keys == null) {
      keys = session.h2("select", FOREIGN_KEYS).rows();
      known = keys;
    }
    return keys;
  }

  /** Returns whether a foreign key refers to one of these tables. */
  boolean hasParent(Session session, Set<String> tables) throws SQLException {
    return all(session).stream().map(key -> String.valueOf(key.get(1))).anyMatch(tables::contains);
  }

  void refuseOrphans(Session session) throws SQLException {
    for (List<@Nullable String> key : all(session)) {
      if (session.h2("select", String.valueOf(key.get(2))).count() > 0) {
        throw new UnsupportedSqlException(
            "A row of %s was written while another transaction deleted its parent in %s. PostgreSQL would fail one of them. Maybe select the parent for update?"
                .formatted(key.get(0), key.get(1)));
      }
    }
  }
}
