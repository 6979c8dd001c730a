package dev.cascade.jvm.story.store;

import dev.cascade.engine.story.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Redis, by RESP2. Each member of a list, set or stream is an item, without its place. */
final class RedisStore implements Store {
  private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d+):keys=(\\d+)");

  @Override
  public String kind() {
    return "REDIS";
  }

  @Override
  public void read(Wire wire, Tables tables) throws IOException {
    if (!wire.login.password().isEmpty()) {
      send(wire, "AUTH", wire.login.password());
      var _ = reply(wire);
    }
    send(wire, "INFO");
    String info = textOf(reply(wire));
    if (info.contains("\nrole:slave")) {
      return;
    }
    for (MatchResult database : DATABASE.matcher(info).results().toList()) {
      tables.requireRoom(Long.parseLong(database.group(2)));
      send(wire, "SELECT", database.group(1));
      var unused = reply(wire);
      readKeys(wire, database.group(1).equals("0") ? "" : database.group(1) + "/", tables);
    }
  }

  /** Sends all commands of a round at once. */
  private static void readKeys(Wire wire, String prefix, Tables tables) throws IOException {
    send(wire, "KEYS", "*");
    List<?> keys = (List<?>) reply(wire);
    for (Object key : keys) {
      send(wire, "TYPE", key);
    }
    List<String> types = new ArrayList<>();
    for (Object key : keys) {
      types.add(textOf(reply(wire)));
      send(wire, "PTTL", key);
      switch (types.getLast()) {
        case "hash" -> send(wire, "HGETALL", key);
        case "list" -> send(wire, "LRANGE", key, "0", "-1");
        case "set" -> send(wire, "SMEMBERS", key);
        case "zset" -> send(wire, "ZRANGE", key, "0", "-1", "WITHSCORES");
        case "stream" -> send(wire, "XRANGE", key, "-", "+");
        case "string", "none" -> send(wire, "MGET", key);
        default -> throw new IOException("a key has the type " + types.getLast());
      }
    }
    for (int i = 0; i < keys.size(); i++) {
      boolean expires = !textOf(reply(wire)).equals("-1");
      for (Map<String, @Nullable String> item : itemsOf(types.get(i), (List<?>) reply(wire))) {
        if (expires) {
          item.put(Table.EXPIRES, "yes");
        }
        tables.add("value", prefix + textOf(keys.get(i)), item);
      }
    }
  }

  private static List<Map<String, @Nullable String>> itemsOf(String type, List<?> parts) {
    List<Map<String, @Nullable String>> items = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      Object part = parts.get(i);
      switch (type) {
        case "hash" -> {
          return List.of(fieldsOf(parts));
        }
        case "stream" -> items.add(fieldsOf((List<?>) ((List<?>) part).get(1)));
        case "zset" -> items.add(fieldsOf(List.of("value", part, "score", parts.get(++i))));
        default -> {
          if (!(part instanceof List)) { // else it has just expired
            items.add(fieldsOf(List.of("value", part)));
          }
        }
      }
    }
    return items;
  }

  private static Map<String, @Nullable String> fieldsOf(List<?> pairs) {
    Map<String, @Nullable String> fields = new TreeMap<>();
    for (int i = 0; i < pairs.size(); i += 2) {
      fields.put(textOf(pairs.get(i)), textOf(pairs.get(i + 1)));
    }
    return fields;
  }

  private static String textOf(Object reply) {
    return reply instanceof byte[] bytes
        ? Wire.text(ByteBuffer.wrap(bytes), bytes.length)
        : reply.toString();
  }

  private static void send(Wire wire, Object... words) throws IOException {
    wire.out.writeBytes("*" + words.length + "\r\n");
    for (Object word : words) {
      byte[] bytes =
          word instanceof byte[] raw ? raw : word.toString().getBytes(StandardCharsets.UTF_8);
      wire.out.writeBytes("$" + bytes.length + "\r\n");
      wire.out.write(bytes);
      wire.out.writeBytes("\r\n");
    }
  }

  /** Returns a text, bytes or a list; an empty list for a null. */
  private static Object reply(Wire wire) throws IOException {
    if (wire.in.available() == 0) {
      wire.out.flush();
    }
    int type = wire.in.readByte();
    StringBuilder line = new StringBuilder();
    for (int next = wire.in.readByte(); next != '\n'; next = wire.in.readByte()) {
      line.append((char) next);
    }
    String text = line.toString().strip();
    if (type == '-') {
      throw new IOException(text);
    } else if (type == '$' && !text.equals("-1")) {
      byte[] bytes = wire.next(Integer.parseInt(text)).array();
      wire.in.skipNBytes(2);
      return bytes;
    } else if (type != '*' && type != '$') {
      return text;
    }
    List<Object> parts = new ArrayList<>();
    for (int left = Integer.parseInt(text); left > 0; left--) {
      parts.add(reply(wire));
    }
    return parts;
  }
}
