package dev.cascade.models.jvm.sql;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The values of SET and SHOW. A rollback undoes them, and an unknown one is refused. */
final class SessionSettings {
  private static final String TIME = "(\\d{1,6}) ?(ms|s|min|)";

  /** A setting with its default, and a pattern for the values that are honored. */
  private record Known(String name, String standard, String allowed) {}

  private static final List<Known> KNOWN =
      List.of(
          new Known("application_name", "", ".*"),
          new Known("client_encoding", "UTF8", "utf-?8"),
          new Known("client_min_messages", "notice", ".*"),
          new Known("datestyle", "ISO, MDY", "iso.*"),
          new Known("default_transaction_isolation", "read committed", "read (un)?committed"),
          new Known("default_transaction_read_only", "off", "on|off"),
          new Known("extra_float_digits", "1", "[123]"),
          new Known("idle_in_transaction_session_timeout", "0", TIME),
          new Known("integer_datetimes", "on", "on"),
          new Known("lock_timeout", "0", TIME),
          new Known("max_index_keys", "32", "32"),
          new Known("role", "postgres", "postgres|none"),
          new Known("search_path", "public", ".*"),
          new Known("server_version", "15.0", "15.0"),
          new Known("standard_conforming_strings", "on", "on"),
          new Known("statement_timeout", "0", TIME),
          new Known("timezone", "UTC", "[a-z_/]+"),
          new Known("transaction_isolation", "read committed", "read (un)?committed"),
          new Known("transaction_read_only", "off", "on|off"));

  /** The values at one moment; the maps never change. */
  record Values(Map<String, String> lasting, Map<String, String> current) {}

  private Values committed = new Values(new TreeMap<>(), new TreeMap<>());
  Values values = committed;

  private static Known known(String name) {
    return KNOWN.stream()
        .filter(one -> one.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(() -> new UnsupportedSqlException("It lacks the setting " + name + "."));
  }

  String get(String name) {
    Known setting = known(name);
    return values.current().getOrDefault(setting.name(), setting.standard());
  }

  /** Returns a timeout; 0 stands for none. */
  int millis(String name) {
    String value = get(name);
    if (value.equals("0")) {
      return 0;
    }
    long unit =
        switch (value.replaceAll(TIME, "$2")) {
          case "min" -> 60_000;
          case "s" -> 1000;
          default -> 1;
        };
    return (int) Math.min(Integer.MAX_VALUE, unit * Long.parseLong(value.replaceAll(TIME, "$1")));
  }

  void set(String name, String given, boolean isLocal) {
    Known setting = known(name);
    String value = given.equals("default") ? setting.standard() : given;
    if (!value.toLowerCase(Locale.ROOT).matches(setting.allowed())) {
      throw new UnsupportedSqlException(
          "With this %s (%s), H2 would not act as PostgreSQL does. Maybe use %s?"
              .formatted(name, value, setting.standard()));
    }
    Values next = new Values(new TreeMap<>(values.lasting()), new TreeMap<>(values.current()));
    next.current().put(setting.name(), value);
    if (setting.name().startsWith("default_")) {
      next.lasting().put(setting.name().substring("default_".length()), value);
    }
    if (!isLocal) {
      next.lasting().put(setting.name(), value);
    }
    values = next;
  }

  void endTransaction(boolean isCommit) {
    if (isCommit) {
      committed = new Values(values.lasting(), values.lasting());
    }
    values = committed;
  }
}
