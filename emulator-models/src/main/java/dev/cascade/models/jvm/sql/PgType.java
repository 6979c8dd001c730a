package dev.cascade.models.jvm.sql;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Types with their numbers in PostgreSQL's pg_type and their names in H2. */
enum PgType {
  BOOL(16, 1000, "boolean"),
  BYTEA(17, 1001, "binary varying", "binary", "binary large object"),
  INT8(20, 1016, "bigint"),
  INT2(21, 1005, "smallint", "tinyint"),
  INT4(23, 1007, "integer"),
  TEXT(25, 1009, "varchar", "character large object", "null"),
  JSON(114, 199, "compat.pg_json", "json"),
  FLOAT4(700, 1021, "real"),
  FLOAT8(701, 1022, "double precision"),
  BPCHAR(1042, 1014, "char varying", "character"),
  VARCHAR(1043, 1015, "character varying", "varchar_ignorecase", "enum"),
  DATE(1082, 1182, "date"),
  TIME(1083, 1183, "time(6)", "time"),
  TIMESTAMP(1114, 1115, "timestamp"),
  TIMESTAMPTZ(1184, 1185, "timestamp with time zone"),
  NUMERIC(1700, 1231, "numeric", "decimal", "decfloat"),
  UUID(2950, 2951, "uuid"),
  JSONB(3802, 3807, "compat.pg_jsonb");

  private static final Pattern ELEMENT = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"|[^{},]+");

  /** pgjdbc sends a java.sql.Date without a type, and with an offset that H2 rejects. */
  private static final Pattern ZONED_DATE = Pattern.compile("^(\\d{4}-\\d\\d-\\d\\d) [-+][\\d:]+$");

  final int oid;
  private final int arrayOid;

  /** Parameters are cast to the first. */
  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  final List<String> names;

  PgType(int oid, int arrayOid, String... names) {
    this.oid = oid;
    this.arrayOid = arrayOid;
    this.names = List.of(names);
  }

  static PgType named(String h2Name) {
    String name = h2Name.startsWith("ENUM") ? "enum" : h2Name.toLowerCase(Locale.ROOT);
    return Stream.of(values())
        .filter(type -> type.names.contains(name))
        .findFirst()
        .orElseThrow(() -> new UnsupportedSqlException("A result has the type " + name + "."));
  }

  /** Returns a parameter as an expression; the oid 0 leaves its type open. */
  static String literal(int oid, @Nullable String text) {
    if (oid == 0) {
      return text == null ? "null" : Sql.quote("'", ZONED_DATE.matcher(text).replaceAll("$1"));
    }
    for (PgType type : values()) {
      if (type.oid == oid) {
        return type.cast(text);
      } else if (type.arrayOid == oid) {
        return text == null
            ? "null"
            : ELEMENT
                .matcher(text)
                .results()
                .map(one -> type.cast(element(one)))
                .collect(Collectors.joining(",", "array[", "]"));
      }
    }
    throw new UnsupportedSqlException("A parameter has the type with the oid " + oid + ".");
  }

  /** Converts the parameters that drivers send in binary whatever their settings. */
  static Optional<String> textOf(int oid, byte[] bytes) {
    return Stream.of(values())
        .filter(type -> type.oid == oid)
        .findFirst()
        .map(
            type ->
                switch (type) {
                  case BYTEA -> "\\x" + HexFormat.of().formatHex(bytes);
                  case INT2, INT4, INT8 -> new BigInteger(bytes).toString();
                  case FLOAT4 -> String.valueOf(ByteBuffer.wrap(bytes).getFloat());
                  case FLOAT8 -> String.valueOf(ByteBuffer.wrap(bytes).getDouble());
                  default -> null;
                });
  }

  private static @Nullable String element(MatchResult one) {
    if (one.group(1) != null) {
      return one.group(1).replaceAll("\\\\(.)", "$1");
    }
    return one.group().equals("NULL") ? null : one.group();
  }

  private String cast(@Nullable String text) {
    if (text == null) {
      return "cast(null as " + names.get(0) + ")";
    }
    return switch (this) {
      case BYTEA -> "X" + Sql.quote("'", text.substring(2));
      case NUMERIC -> {
        int scale = Math.max(0, new BigDecimal(text).scale());
        yield "cast('%s' as numeric(%d,%d))"
            .formatted(text, new BigDecimal(text).toPlainString().length(), scale);
      }
      case DATE -> "date " + literal(0, text);
      default -> "cast(" + Sql.quote("'", text) + " as " + names.get(0) + ")";
    };
  }

  /** Returns a value in PostgreSQL's text format. */
  @Nullable String read(ResultSet row, int column) throws SQLException {
    if (row.getObject(column) == null) {
      return null;
    }
    return switch (this) {
      case BOOL -> row.getBoolean(column) ? "t" : "f";
      case BYTEA -> "\\x" + HexFormat.of().formatHex(row.getBytes(column));
      case NUMERIC -> row.getBigDecimal(column).toPlainString();
      default -> row.getString(column);
    };
  }
}
