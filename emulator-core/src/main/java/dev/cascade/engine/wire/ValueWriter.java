package dev.cascade.engine.wire;

import dev.cascade.mesh.OutBytes;
import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import java.io.IOException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the messages of one lane for its {@link ValueReader}. A value that cannot change crosses
 * once, and is a number afterwards.
 *
 * <p>There are two tables. Names, which are strings and addresses, are found by equality. Other
 * values are found by identity, which takes the same time at any size and does not rely on a
 * model's {@code equals}. A full table takes nothing more, and is emptied before the next parcel.
 * The writer decides all this; the reader only follows.
 */
public final class ValueWriter {
  // A name or a value begins with one of these tags.
  static final int NULL = 0;
  static final int UNNUMBERED = 1;
  static final int NUMBERED = 2;
  static final int FIRST_NUMBER = 3;

  // A parcel begins with one of these.
  static final int KEEP_TABLES = 0;
  static final int EMPTY_VALUES = 1;
  static final int EMPTY_BOTH = 2;

  /** Jackson's limit, and so that of check mode. It also ends a cycle. */
  private static final int DEPTH_MAX = 1_000;

  /**
   * Limits of a table. They leave 100 bytes for each of the largest incident's 41,000 addresses.
   */
  private static final int ENTRIES_MAX = 1 << 17;

  private static final int BYTES_MAX = 4 << 20;

  final OutBytes out;
  private final Map<Object, Integer> names = new HashMap<>(); // lookups only
  private final IdentityHashMap<Object, Known> values = new IdentityHashMap<>(); // lookups only
  private final Immutability immutability = new Immutability(this::viewsOf);
  private final Room roomForNames;
  private final Room roomForValues;
  private int depth;

  /**
   * A number is valid for one codec: as another declared type, the value may be read differently.
   */
  private record Known(Codec codec, int number, List<View> views) {
    boolean isUnchanged() {
      for (View view : views) {
        if (!view.isUnchanged()) {
          return false;
        }
      }
      return true;
    }
  }

  /** Counts the entries of a table, and the bytes that they took on the wire. */
  private static final class Room {
    final int entriesMax;
    final int bytesMax;
    int entries;
    int bytes;
    boolean isFull;

    Room(int entriesMax, int bytesMax) {
      this.entriesMax = entriesMax;
      this.bytesMax = bytesMax;
    }

    boolean take(int size) {
      if (size > bytesMax) {
        return false; // it would not fit an empty table either
      }
      isFull |= entries == entriesMax || size > bytesMax - bytes;
      if (isFull) {
        return false;
      }
      entries++;
      bytes += size;
      return true;
    }

    void empty() {
      entries = 0;
      bytes = 0;
      isFull = false;
    }
  }

  public ValueWriter(OutBytes out) {
    this(out, ENTRIES_MAX, BYTES_MAX);
  }

  ValueWriter(OutBytes out, int entriesMax, int bytesMax) {
    this.out = out;
    this.roomForNames = new Room(entriesMax, bytesMax);
    this.roomForValues = new Room(entriesMax, bytesMax);
  }

  /** Begins a parcel. Values are forgotten with the names, which they would keep in memory. */
  public void begin() {
    int order =
        roomForNames.isFull ? EMPTY_BOTH : roomForValues.isFull ? EMPTY_VALUES : KEEP_TABLES;
    out.number(order);
    if (order != KEEP_TABLES) {
      values.clear();
      roomForValues.empty();
    }
    if (order == EMPTY_BOTH) {
      names.clear();
      roomForNames.empty();
    }
  }

  /** Drops the unsent bytes after a failure, and the numbers that the reader thus never learns. */
  public void discard() {
    out.take();
    roomForNames.isFull = true;
    depth = 0;
  }

  /** Writes a message with its type. */
  public void message(WireMessage message) {
    WireFormat.Type type = WireFormat.Type.of(message);
    text(type.name);
    try {
      if (type.codec instanceof RecordCodec) {
        unnumbered(type.codec, message); // most are sent once, and their parts have numbers
      } else {
        value(type.codec, message);
      }
    } catch (IOException | ReflectiveOperationException failed) {
      throw WireFormat.unwritable(message, failed);
    }
  }

  public void text(String text) {
    name(text);
  }

  public void address(@Nullable Address address) {
    name(address);
  }

  private void name(@Nullable Object name) {
    if (name == null) {
      out.number(NULL);
      return;
    }
    Integer number = names.get(name);
    if (number != null) {
      out.number(number);
      return;
    }
    int start = out.size();
    out.number(UNNUMBERED);
    String text = name.toString();
    out.number(text.length());
    for (int i = 0; i < text.length(); i++) {
      out.number(text.charAt(i)); // UTF-8 would lose half of a surrogate pair
    }
    if (roomForNames.take(out.size() - start)) {
      out.replace(start, (byte) NUMBERED);
      names.put(name, FIRST_NUMBER + names.size());
    }
  }

  void value(Codec codec, @Nullable Object value) throws IOException, ReflectiveOperationException {
    if (value == null || codec == Scalar.TEXT || codec == Scalar.ADDRESS) {
      name(value);
    } else if (codec.isWorthNumbering()) {
      shared(codec, value);
    } else {
      unnumbered(codec, value);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private void shared(Codec codec, Object value) throws IOException, ReflectiveOperationException {
    Known known = values.get(value);
    if (known != null && known.codec() == codec && known.isUnchanged()) {
      out.number(known.number());
      return;
    }
    int start = out.size();
    int chargedBefore = roomForValues.bytes;
    unnumbered(codec, value);
    // Its parts came first: those with numbers are proven and charged already.
    int ownBytes = Math.max(0, out.size() - start - (roomForValues.bytes - chargedBefore));
    int number = FIRST_NUMBER + roomForValues.entries;
    List<View> views = roomForValues.isFull ? null : immutability.prove(value);
    if (views != null && roomForValues.take(ownBytes + views.size())) {
      out.replace(start, (byte) NUMBERED);
      values.put(value, new Known(codec, number, views));
    }
  }

  private @Nullable List<View> viewsOf(Object value) {
    Known known = values.get(value);
    return known != null && known.isUnchanged() ? known.views() : null;
  }

  void unnumbered(Codec codec, Object value) throws IOException, ReflectiveOperationException {
    int levels =
        codec instanceof Scalar || value instanceof Enum || value instanceof Optional ? 0 : 1;
    depth += levels;
    if (depth > DEPTH_MAX) {
      throw new IllegalStateException(
          "A value (%s) cannot cross hosts: it is nested more than %d levels deep. Maybe it contains itself?"
              .formatted(value.getClass().getName(), DEPTH_MAX));
    }
    out.number(UNNUMBERED);
    codec.write(value, this);
    depth -= levels;
  }
}
