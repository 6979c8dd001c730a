package dev.cascade.jvm.story.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** PostgreSQL, by the simple queries of its protocol 3.0. */
final class PostgresStore implements Store {
  private static final String FIRST = "postgres";

  private static final String DATABASES =
      "select datname from pg_database where datallowconn and not datistemplate and not pg_is_in_recovery() order by 1";

  /** An id is a number or a UUID that is a key by itself, refers to one, or has a sequence. */
  private static final String CATALOG =
      """
      select current_database(), coalesce(pg_partition_root(r.oid), r.oid)::regclass::text,
        'only ' || r.oid::regclass, a.attname, quote_ident(a.attname),
        (t.typcategory = 'D')::int, case when o.name is not null then current_database() end,
        coalesce(pg_partition_root(o.owner), o.owner)::regclass::text, o.name
      from pg_class r
      join pg_attribute a on a.attrelid = r.oid and a.attnum > 0 and not a.attisdropped
      join pg_type t on t.oid = a.atttypid
      left join lateral (
        select 1 rank, c.confrelid owner, (select attname from pg_attribute
          where attrelid = c.confrelid and attnum = c.confkey[array_position(c.conkey, a.attnum)]) name
        from pg_constraint c where c.conrelid = r.oid and c.contype = 'f' and a.attnum = any(c.conkey)
        union all select 2, r.oid, a.attname where a.attidentity <> ''
          or exists (select from pg_constraint c
            where c.conrelid = r.oid and c.contype = 'p' and c.conkey = array[a.attnum])
          or exists (select from pg_attrdef d where d.adrelid = r.oid and d.adnum = a.attnum
            and pg_get_expr(d.adbin, d.adrelid) like 'nextval(%')
        order by 1, 2 limit 1) o on t.typname in ('int2', 'int4', 'int8', 'numeric', 'uuid')
      where r.oid > 16383 and r.relkind in ('r', 'm') and r.relispopulated and r.relpersistence <> 't'
      order by 3, a.attnum""";

  private static final String SKIP_IDS =
      """
      select setval(format('%I.%I', schemaname, sequencename), next::bigint) from (
        select *, coalesce(last_value, start_value) + 100.0 * increment_by
          * row_number() over (order by schemaname, sequencename) as next from pg_sequences) s
      where next between min_value and max_value""";

  private interface Work {
    void in(SqlSession database) throws IOException;
  }

  @Override
  public String kind() {
    return "POSTGRES";
  }

  @Override
  public void read(Wire wire, Tables tables) throws IOException {
    inEachDatabase(wire, database -> database.read(CATALOG, tables));
  }

  @Override
  public void skipIds(Wire wire) throws IOException {
    inEachDatabase(wire, database -> database.query(SKIP_IDS));
  }

  private void inEachDatabase(Wire wire, Work work) throws IOException {
    Session first = new Session(wire, FIRST);
    for (List<@Nullable String> row : first.query(DATABASES)) {
      String database = SqlSession.at(row, 0);
      if (database.equals(FIRST)) {
        work.in(first);
      } else {
        try (Wire own = new Wire(wire.host, wire.login)) {
          Session session = new Session(own, database);
          work.in(session);
          session.end();
        }
      }
    }
    first.end();
  }

  private static final class Session implements SqlSession {
    private static final int VERSION = 3 << 16;
    private static final int AUTH_REQ_OK = 0;
    private static final int AUTH_REQ_PASSWORD = 3;
    private static final int AUTH_REQ_MD5 = 5;
    private static final int AUTH_REQ_SASL = 10;
    private static final int AUTH_REQ_SASL_CONT = 11;
    private static final int AUTH_REQ_SASL_FIN = 12;

    private final Wire wire;

    /** Compiling a query costs more than it saves here. */
    Session(Wire wire, String database) throws IOException {
      this.wire = wire;
      byte[] settings =
          String.join(
                  "\0",
                  "user",
                  wire.login.userOr(FIRST),
                  "database",
                  database,
                  "client_encoding",
                  "UTF8",
                  "search_path",
                  "public",
                  "lock_timeout",
                  "5s",
                  "jit",
                  "off",
                  "\0")
              .getBytes(StandardCharsets.UTF_8);
      wire.out.writeInt(8 + settings.length);
      wire.out.writeInt(VERSION);
      wire.out.write(settings);
      var unused = rows();
    }

    @Override
    public List<List<@Nullable String>> query(String sql) throws IOException {
      send('Q', (sql + "\0").getBytes(StandardCharsets.UTF_8));
      return rows();
    }

    void end() throws IOException {
      send('X', new byte[0]);
      wire.out.flush();
    }

    private void send(char type, byte[] body) throws IOException {
      wire.out.write(type);
      wire.out.writeInt(4 + body.length);
      wire.out.write(body);
    }

    private List<List<@Nullable String>> rows() throws IOException {
      wire.out.flush();
      List<List<@Nullable String>> rows = new ArrayList<>();
      for (int type = 0; type != 'Z'; ) {
        type = wire.in.readByte();
        ByteBuffer body = wire.next(wire.in.readInt() - 4);
        if (type == 'D') {
          rows.add(rowIn(body));
        } else if (type == 'R') {
          logIn(body.getInt(), body);
        } else if (type == 'E') {
          throw new IOException(messageIn(body));
        }
      }
      return rows;
    }

    /** Answers a request for a password, by its number in the protocol. */
    private void logIn(int request, ByteBuffer body) throws IOException {
      String user = wire.login.userOr(FIRST);
      String password = wire.login.password();
      if (request == AUTH_REQ_OK || request == AUTH_REQ_SASL_FIN) {
        return;
      } else if (password.isEmpty()) {
        throw new IOException("its user %s needs a password".formatted(user));
      }
      try {
        String first = Scram.HEADER + Scram.FIRST;
        String answer =
            switch (request) {
              case AUTH_REQ_PASSWORD -> password + "\0";
              case AUTH_REQ_MD5 ->
                  "md5" + md5(md5(password + user, ByteBuffer.allocate(0)), body) + "\0";
              case AUTH_REQ_SASL -> "SCRAM-SHA-256\0\0\0\0" + (char) first.length() + first;
              case AUTH_REQ_SASL_CONT ->
                  Scram.answerTo(Wire.text(body, body.remaining()), password);
              default -> throw new IOException("it asks for another login than by password");
            };
        send('p', answer.getBytes(StandardCharsets.UTF_8));
        wire.out.flush();
      } catch (GeneralSecurityException missing) {
        throw new IOException(missing.getMessage(), missing);
      }
    }

    private static String md5(String text, ByteBuffer salt) throws GeneralSecurityException {
      MessageDigest digest = MessageDigest.getInstance("MD5");
      digest.update(text.getBytes(StandardCharsets.UTF_8));
      digest.update(salt);
      return HexFormat.of().formatHex(digest.digest());
    }

    private static List<@Nullable String> rowIn(ByteBuffer body) {
      int count = body.getShort();
      List<@Nullable String> row = new ArrayList<>(count);
      while (row.size() < count) {
        int length = body.getInt();
        row.add(length < 0 ? null : Wire.text(body, length));
      }
      return row;
    }

    private static String messageIn(ByteBuffer error) {
      return Stream.of(Wire.text(error, error.remaining()).split("\0", -1))
          .filter(field -> field.startsWith("M"))
          .map(field -> field.substring(1))
          .findFirst()
          .orElse("it has another protocol");
    }
  }
}
