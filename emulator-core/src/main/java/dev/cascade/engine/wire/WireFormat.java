package dev.cascade.engine.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.cascade.mesh.ValueMapper;
import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import org.jspecify.annotations.Nullable;

/**
 * Converts wire messages to CBOR and back, for JVMs of the same version. A reader creates only
 * records and enums that implement {@link WireMessage}, and the types of their components.
 */
public final class WireFormat {
  static final ObjectMapper MAPPER =
      ValueMapper.builder()
          .addModule(new SimpleModule().addDeserializer(Address.class, new AddressReader()))
          .build();

  private static final ClassValue<Type> TYPES =
      new ClassValue<>() {
        @Override
        protected Type computeValue(Class<?> type) {
          return new Type(type);
        }
      };

  private WireFormat() {}

  /** A message type with its codec for lanes. */
  public static final class Type {
    final String name;
    final Codec codec;
    private final Class<?> type;

    Type(Class<?> type) {
      if (!WireMessage.class.isAssignableFrom(type) || !(type.isRecord() || type.isEnum())) {
        throw new IllegalArgumentException(
            "The type (%s) cannot cross hosts: only records and enums that implement WireMessage can."
                .formatted(type.getName()));
      }
      this.name = type.getName();
      this.type = type;
      this.codec = Codecs.of(MAPPER.constructType(type));
    }

    public static Type of(WireMessage message) {
      return TYPES.get(
          message instanceof Enum<?> constant ? constant.getDeclaringClass() : message.getClass());
    }

    /**
     * Loads a type without initializing it; {@link Type#Type} then accepts or rejects it.
     *
     * @param name as {@link #typeOf} gave it
     * @throws IllegalArgumentException if the type does not exist here or is no message
     */
    public static Type named(String name) {
      try {
        return TYPES.get(
            Class.forName(name, false, Thread.currentThread().getContextClassLoader()));
      } catch (ClassNotFoundException | LinkageError missing) {
        throw new IllegalArgumentException(
            "The message type (%s) does not exist in this JVM. Maybe its model's jar is missing from the class path?"
                .formatted(name),
            missing);
      }
    }

    /** Reads the value of a message of this type. */
    public WireMessage read(byte[] bytes) {
      try {
        return (WireMessage) MAPPER.readValue(bytes, type);
      } catch (IOException failed) {
        throw unreadable(failed);
      }
    }

    IllegalStateException unreadable(Exception failed) {
      return new IllegalStateException(
          "A message of type (%s) cannot be read: %s Maybe a component is hidden from Jackson?"
              .formatted(name, reason(failed)),
          failed);
    }
  }

  /** The value of a message, without its type. */
  public static byte[] write(WireMessage message) {
    try {
      return MAPPER.writerFor(Type.of(message).type).writeValueAsBytes(message);
    } catch (IOException failed) {
      throw unwritable(message, failed);
    }
  }

  /** The name of a message's type, for {@link Type#named} in another JVM. */
  public static String typeOf(WireMessage message) {
    return Type.of(message).name;
  }

  /** Reads a message of a type that {@link #typeOf} has named. */
  public static WireMessage read(String typeName, byte[] bytes) {
    return Type.named(typeName).read(bytes);
  }

  private static @Nullable String reason(Exception failed) {
    return failed instanceof InvocationTargetException
        ? String.valueOf(failed.getCause())
        : failed.getMessage();
  }

  static IllegalStateException unwritable(WireMessage message, Exception failed) {
    return new IllegalStateException(
        "The message (%s) cannot cross hosts: %s Maybe it holds an ActorRef? Name the process by its Address."
            .formatted(message, reason(failed)),
        failed);
  }

  private static final class AddressReader extends StdScalarDeserializer<Address> {
    private static final long serialVersionUID = 1;

    AddressReader() {
      super(Address.class);
    }

    @Override
    public Address deserialize(JsonParser in, DeserializationContext context) throws IOException {
      return Addresses.parse(in.getText());
    }
  }

  /**
   * Parses addresses and keeps the latest: the same few come again and again, and to check and hash
   * a name takes longer than all else of a small message.
   */
  private static final class Addresses {
    private static final int KEPT = 1 << 12; // a power of two

    // Threads may replace each other's entries: an Address is immutable, and is compared before
    // use.
    private static final @Nullable Address[] LATEST = new @Nullable Address[KEPT];

    private Addresses() {}

    static Address parse(String path) {
      int place = path.hashCode() & (KEPT - 1);
      Address known = LATEST[place];
      if (known != null && known.toString().equals(path)) {
        return known;
      }
      Address parsed = Address.parse(path);
      LATEST[place] = parsed;
      return parsed;
    }
  }
}
