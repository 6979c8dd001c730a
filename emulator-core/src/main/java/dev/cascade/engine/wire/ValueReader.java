package dev.cascade.engine.wire;

import static java.util.Objects.requireNonNull;

import dev.cascade.mesh.InBytes;
import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads all that a {@link ValueWriter} wrote, in the same order. It creates only messages and the
 * types of their components.
 */
public final class ValueReader {
  InBytes in = new InBytes(new byte[0]);
  private final List<Object> names = new ArrayList<>();
  private final List<Object> values = new ArrayList<>();
  private final Map<String, WireFormat.Type> types = new LinkedHashMap<>();

  /** Begins a parcel, which is next in these bytes. */
  public void begin(InBytes bytes) {
    in = bytes;
    long order = in.number();
    if (order != ValueWriter.KEEP_TABLES) {
      values.clear();
    }
    if (order == ValueWriter.EMPTY_BOTH) {
      names.clear();
    }
  }

  public WireMessage message() {
    WireFormat.Type type = types.computeIfAbsent(text(), WireFormat.Type::named);
    try {
      return (WireMessage) requireNonNull(value(type.codec));
    } catch (IOException | ReflectiveOperationException failed) {
      throw type.unreadable(failed);
    }
  }

  public String text() {
    return (String) requireNonNull(name(Scalar.TEXT));
  }

  public @Nullable Address address() {
    return (Address) name(Scalar.ADDRESS);
  }

  private @Nullable Object name(Codec kind) {
    int tag = (int) in.number();
    if (tag >= ValueWriter.FIRST_NUMBER) {
      return names.get(tag - ValueWriter.FIRST_NUMBER);
    }
    if (tag == ValueWriter.NULL) {
      return null;
    }
    char[] letters = new char[in.length()];
    for (int i = 0; i < letters.length; i++) {
      letters[i] = (char) in.number();
    }
    String text = new String(letters);
    Object name = kind == Scalar.ADDRESS ? Address.parse(text) : text;
    if (tag == ValueWriter.NUMBERED) {
      names.add(name);
    }
    return name;
  }

  @Nullable Object value(Codec codec) throws IOException, ReflectiveOperationException {
    if (codec == Scalar.TEXT || codec == Scalar.ADDRESS) {
      return name(codec);
    }
    int tag = (int) in.number();
    if (tag >= ValueWriter.FIRST_NUMBER) {
      return values.get(tag - ValueWriter.FIRST_NUMBER);
    }
    if (tag == ValueWriter.NULL) {
      return null;
    }
    Object value = codec.read(this);
    if (tag == ValueWriter.NUMBERED) {
      values.add(value);
    }
    return value;
  }

  /** Counts the entries of the larger table. */
  int entries() {
    return Math.max(names.size(), values.size());
  }
}
