package dev.cascade.jvm.story.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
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
  public int port() {
    return 3306;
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

    private final Wire wire;
    private int sequence;

    /** Logs in as root, without a password. */
    Session(Wire wire) throws IOException {
      this.wire = wire;
      var unused = packet();
      byte[] user = "root\0\0mysql_native_password\0".getBytes(StandardCharsets.UTF_8);
      ByteBuffer login = ByteBuffer.allocate(32 + user.length).order(ByteOrder.LITTLE_ENDIAN);
      send(login.putInt(CAPABILITIES).putInt(1 << 30).put(UTF8MB4).put(32, user).array());
      if (firstOf(packet()) == END) { // it asks for another plugin
        send(new byte[0]);
        unused = packet();
      }
      query("set lock_wait_timeout = 5");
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
