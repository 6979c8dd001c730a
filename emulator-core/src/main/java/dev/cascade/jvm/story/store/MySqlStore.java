package dev.cascade.jvm.story.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** MySQL and MariaDB, by the text protocol of release 4.1. */
final class MySqlStore implements Store {
  private static final String OWN_TABLES =
      "t.table_type = 'BASE TABLE' and t.table_schema not in ('mysql', 'sys', 'performance_schema', 'information_schema')";

  private static final String SOURCE =
      "concat('`', replace(t.table_schema, '`', '``'), '`.`', replace(t.table_name, '`', '``'), '`')";

  /** An id is a number that is a key by itself, refers to one, or counts up. */
  private static final String CATALOG =
      """
      select s, t, source, c, concat('`', replace(c, '`', '``'), '`'), is_time,
        if(is_id, coalesce(rs, s), null), coalesce(rt, t), coalesce(rc, c)
      from (select t.table_schema s, t.table_name t, %s source, c.column_name c, c.ordinal_position n,
          c.data_type in ('date', 'time', 'datetime', 'timestamp') is_time,
          c.data_type in ('smallint', 'mediumint', 'int', 'bigint', 'decimal')
            and (k.referenced_table_name is not null or c.extra like '%%auto_increment%%'
              or (c.column_key = 'PRI' and keyed.size = 1)) is_id,
          k.referenced_table_schema rs, k.referenced_table_name rt, k.referenced_column_name rc
        from information_schema.tables t
        join information_schema.columns c on c.table_schema = t.table_schema and c.table_name = t.table_name
        left join information_schema.key_column_usage k on k.table_schema = c.table_schema
          and k.table_name = c.table_name and k.column_name = c.column_name and k.referenced_table_name is not null
        left join (select table_schema s, table_name t, count(*) size from information_schema.key_column_usage
          where constraint_name = 'PRIMARY' group by 1, 2) keyed on keyed.s = t.table_schema and keyed.t = t.table_name
        where %s) all_columns
      order by source, n, rs, rt"""
          .formatted(SOURCE, OWN_TABLES);

  private static final String COUNTERS =
      "select %s, t.auto_increment from information_schema.tables t where %s and t.auto_increment is not null order by 1"
          .formatted(SOURCE, OWN_TABLES);

  @Override
  public String kind() {
    return "MYSQL";
  }

  @Override
  public void read(Wire wire, Tables tables) throws IOException {
    Session session = new Session(wire);
    session.read(CATALOG, tables);
    session.end();
  }

  @Override
  public void skipIds(Wire wire) throws IOException {
    Session session = new Session(wire);
    long skipped = 0;
    for (List<@Nullable String> counter : session.query(COUNTERS)) {
      skipped += 100;
      long next = Long.parseLong(SqlSession.at(counter, 1)) + skipped;
      session.query("alter table %s auto_increment = %d".formatted(counter.getFirst(), next));
    }
    session.end();
  }

  private static final class Session implements SqlSession {
    /** CLIENT_LONG_PASSWORD, _PROTOCOL_41, _SECURE_CONNECTION and _PLUGIN_AUTH. */
    private static final int CAPABILITIES = 0x1 | 0x200 | 0x8000 | 0x80000;

    private static final int PACKET_BYTES_MAX = 0xffffff;
    private static final byte UTF8MB4 = 45;
    private static final int NULL = 0xfb;
    private static final int END = 0xfe;
    private static final int ERROR = 0xff;
    private static final int NONCE_BYTES = 20;
    private static final byte REQUEST_PUBLIC_KEY = 2;
    private static final byte PERFORM_FULL_AUTHENTICATION = 4;

    private final Wire wire;
    private int sequence;

    Session(Wire wire) throws IOException {
      this.wire = wire;
      try {
        logIn(new MySqlPassword(wire.login.password()));
      } catch (GeneralSecurityException unfit) {
        throw new IOException(unfit.getMessage(), unfit);
      }
      query("set lock_wait_timeout = 5");
    }

    private void logIn(MySqlPassword password) throws IOException, GeneralSecurityException {
      ByteBuffer greeting = packet().position(1);
      var _ = textUntilZero(greeting);
      int at = greeting.position() + Integer.BYTES;
      byte[] nonce = new byte[NONCE_BYTES];
      greeting.get(at, nonce, 0, 8).get(at + 27, nonce, 8, NONCE_BYTES - 8);
      byte[] user = (wire.login.userOr("root") + "\0").getBytes(StandardCharsets.UTF_8);
      byte[] answer = password.scrambled(MySqlPassword.NATIVE, nonce);
      byte[] plugin = (MySqlPassword.NATIVE + "\0").getBytes(StandardCharsets.UTF_8);
      ByteBuffer login =
          ByteBuffer.allocate(33 + user.length + answer.length + plugin.length)
              .order(ByteOrder.LITTLE_ENDIAN);
      login.putInt(CAPABILITIES).putInt(1 << 30).put(UTF8MB4).position(32);
      send(login.put(user).put((byte) answer.length).put(answer).put(plugin).array());
      for (ByteBuffer next = packet(); next.get() != 0; next = packet()) {
        if (firstOf(next) == END) { // it asks for another plugin
          String other = textUntilZero(next);
          next.get(nonce);
          send(password.scrambled(other, nonce));
        } else if (next.remaining() > 1) {
          send(password.encrypted(Wire.text(next, next.remaining()), nonce));
        } else if (next.get() == PERFORM_FULL_AUTHENTICATION) {
          send(new byte[] {REQUEST_PUBLIC_KEY});
        }
      }
    }

    private static String textUntilZero(ByteBuffer packet) {
      StringBuilder text = new StringBuilder();
      for (byte next = packet.get(); next != 0; next = packet.get()) {
        text.append((char) next);
      }
      return text.toString();
    }

    @Override
    public List<List<@Nullable String>> query(String sql) throws IOException {
      sequence = 0;
      send(("\3" + sql).getBytes(StandardCharsets.UTF_8));
      List<List<@Nullable String>> rows = new ArrayList<>();
      int columns = lengthIn(packet());
      if (columns > 0) {
        for (int i = 0; i <= columns; i++) { // their descriptions, and the end of those
          var unused = packet();
        }
        for (ByteBuffer next = packet(); !isEnd(next); next = packet()) {
          List<@Nullable String> row = new ArrayList<>(columns);
          while (row.size() < columns) {
            int length = lengthIn(next);
            row.add(length < 0 ? null : Wire.text(next, length));
          }
          rows.add(row);
        }
      }
      return rows;
    }

    void end() throws IOException {
      sequence = 0;
      send(new byte[] {1});
    }

    private static boolean isEnd(ByteBuffer packet) {
      return firstOf(packet) == END && packet.limit() < 9;
    }

    private static int firstOf(ByteBuffer packet) {
      return packet.get(0) & 0xff;
    }

    /** Returns -1 for a null. */
    private static int lengthIn(ByteBuffer packet) {
      int first = packet.get() & 0xff;
      return switch (first) {
        case NULL -> -1;
        case 0xfc -> packet.getChar();
        case 0xfd -> packet.getChar() | ((packet.get() & 0xff) << 16);
        default -> first;
      };
    }

    private void send(byte[] body) throws IOException {
      wire.out.writeInt(Integer.reverseBytes(body.length | (sequence++ << 24)));
      wire.out.write(body);
      wire.out.flush();
    }

    private ByteBuffer packet() throws IOException {
      int head = Integer.reverseBytes(wire.in.readInt());
      sequence = (head >>> 24) + 1;
      if ((head & PACKET_BYTES_MAX) == PACKET_BYTES_MAX) {
        throw new IOException("a row has 16 MiB or more");
      }
      ByteBuffer body = wire.next(head & PACKET_BYTES_MAX).order(ByteOrder.LITTLE_ENDIAN);
      if (firstOf(body) == ERROR) {
        body.position(body.get(3) == '#' ? 9 : 3);
        throw new IOException(Wire.text(body, body.remaining()));
      }
      return body;
    }
  }
}
