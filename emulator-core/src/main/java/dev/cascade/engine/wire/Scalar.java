package dev.cascade.engine.wire;

import static java.util.Objects.requireNonNull;

import dev.cascade.node.Address;
import java.lang.invoke.MethodType;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The codecs of values that have no parts. */
enum Scalar implements Codec {
  BOOLEAN(Boolean.class),
  INT(Integer.class),
  LONG(Long.class),
  DOUBLE(Double.class),
  DURATION(Duration.class),
  BYTES(byte[].class),
  TEXT(String.class),
  ADDRESS(Address.class);

  private final Class<?> type;

  Scalar(Class<?> type) {
    this.type = type;
  }

  static @Nullable Scalar of(Class<?> type) {
    Class<?> boxed = MethodType.methodType(type).wrap().returnType();
    for (Scalar scalar : values()) {
      if (scalar.type == boxed) {
        return scalar;
      }
    }
    return null;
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
