package dev.cascade.engine.wire;

import static java.util.Objects.requireNonNull;

import dev.cascade.node.Address;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The codecs of values that have no parts. */
enum Scalar implements Codec {
  BOOLEAN,
  INT,
  LONG,
  DOUBLE,
  DURATION,
  BYTES,
  TEXT,
  ADDRESS;

  private static final Map<Class<?>, Scalar> BY_CLASS =
      Map.ofEntries(
          Map.entry(boolean.class, BOOLEAN),
          Map.entry(Boolean.class, BOOLEAN),
          Map.entry(int.class, INT),
          Map.entry(Integer.class, INT),
          Map.entry(long.class, LONG),
          Map.entry(Long.class, LONG),
          Map.entry(double.class, DOUBLE),
          Map.entry(Double.class, DOUBLE),
          Map.entry(Duration.class, DURATION),
          Map.entry(byte[].class, BYTES),
          Map.entry(String.class, TEXT),
          Map.entry(Address.class, ADDRESS));

  static @Nullable Scalar of(Class<?> type) {
    return BY_CLASS.get(type);
  }

  @Override
  public void write(Object value, ValueWriter to) {
    switch (this) {
      case BOOLEAN -> to.out.number((Boolean) value ? 1 : 0);
      case INT, LONG -> to.out.signed(((Number) value).longValue());
      case DOUBLE -> to.out.fixed(Double.doubleToRawLongBits((Double) value));
      case DURATION -> {
        Duration duration = (Duration) value;
        to.out.signed(duration.getSeconds());
        to.out.number(duration.getNano());
      }
      case BYTES -> to.out.bytes((byte[]) value);
      case TEXT -> to.text((String) value);
      case ADDRESS -> to.address((Address) value);
    }
  }

  @Override
  public Object read(ValueReader from) {
    return switch (this) {
      case BOOLEAN -> from.in.number() == 1;
      case INT -> (int) from.in.signed();
      case LONG -> from.in.signed();
      case DOUBLE -> Double.longBitsToDouble(from.in.fixed());
      case DURATION -> Duration.ofSeconds(from.in.signed(), from.in.number());
      case BYTES -> from.in.bytes();
      case TEXT -> from.text();
      case ADDRESS -> requireNonNull(from.address());
    };
  }

  @Override
  public boolean isWorthNumbering() {
    return false;
  }
}
