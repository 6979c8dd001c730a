package dev.cascade.engine;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.cascade.engine.wire.WireFormat;
import dev.cascade.mesh.RemoteException;
import dev.cascade.node.WireMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the engine's own records as CBOR and reads them in another JVM. Of a sealed interface only
 * the records that it permits are read: the sender cannot name another class.
 */
public final class Values {
  private static final ObjectMapper MAPPER =
      CBORMapper.builder()
          .addModule(new JavaTimeModule())
          .addModule(RecordKeys.module())
          .addModule(
              new SimpleModule()
                  .addSerializer(Throwable.class, new ThrowableWriter())
                  .addDeserializer(Throwable.class, new ThrowableReader())
                  .addSerializer(WireMessage.class, new MessageWriter())
                  .addDeserializer(WireMessage.class, new MessageReader()))
          .annotationIntrospector(new SealedTypes())
          .disable(MapperFeature.AUTO_DETECT_IS_GETTERS) // a record's isX() is not a component
          .build();

  private Values() {}

  /** Serializes a value, to be read by {@link #read} with the same type. */
  public static <T> byte[] write(T value, Class<T> type) {
    try {
      return MAPPER.writerFor(type).writeValueAsBytes(value);
    } catch (IOException failed) {
      throw new IllegalStateException("Cannot serialize a value for another JVM: " + value, failed);
    }
  }

  public static <T> T read(byte[] bytes, Class<T> type) {
    try {
      return MAPPER.readerFor(type).readValue(bytes);
    } catch (IOException failed) {
      throw new UncheckedIOException(
          "No " + type.getSimpleName() + " can be read from what another JVM sent.", failed);
    }
  }

  /** Lets a sealed interface be read as one of the classes that it permits, by simple name. */
  private static final class SealedTypes extends JacksonAnnotationIntrospector {
    @Override
    public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(
        MapperConfig<?> config, Annotated annotated) {
      return sealed(annotated.getRawType()) == null
          ? super.findPolymorphicTypeInfo(config, annotated)
          : JsonTypeInfo.Value.construct(
              JsonTypeInfo.Id.NAME, JsonTypeInfo.As.PROPERTY, "is", null, false, null);
    }

    @Override
    public @Nullable List<NamedType> findSubtypes(Annotated annotated) {
      Class<?> type = annotated.getRawType();
      if (!type.isSealed()) {
        return super.findSubtypes(annotated);
      }
      List<NamedType> permitted = new ArrayList<>();
      collect(type, permitted);
      return permitted;
    }

    private static void collect(Class<?> type, List<NamedType> permitted) {
      for (Class<?> one : type.getPermittedSubclasses()) {
        if (one.isSealed()) {
          collect(one, permitted);
        } else {
          permitted.add(new NamedType(one, one.getSimpleName()));
        }
      }
    }

    /** The sealed interface of ours that a type is or implements. */
    private static @Nullable Class<?> sealed(Class<?> type) {
      if (type.isInterface() && type.isSealed()) {
        return type;
      }
      for (Class<?> above : type.getInterfaces()) {
        Class<?> found = sealed(above);
        if (found != null) {
          return found;
        }
      }
      return null;
    }
  }

  private static final class MessageWriter extends StdSerializer<WireMessage> {
    MessageWriter() {
      super(WireMessage.class);
    }

    @Override
    public void serialize(WireMessage message, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      out.writeStartArray();
      out.writeString(WireFormat.typeOf(message));
      out.writeBinary(WireFormat.write(message));
      out.writeEndArray();
    }
  }

  private static final class MessageReader extends StdDeserializer<WireMessage> {
    MessageReader() {
      super(WireMessage.class);
    }

    @Override
    public WireMessage deserialize(JsonParser in, DeserializationContext context)
        throws IOException {
      String type = in.nextTextValue();
      in.nextToken();
      WireMessage message = WireFormat.read(type, in.getBinaryValue());
      in.nextToken();
      return message;
    }
  }

  private static final class ThrowableWriter extends StdSerializer<Throwable> {
    ThrowableWriter() {
      super(Throwable.class);
    }

    @Override
    public void serialize(Throwable thrown, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      provider.defaultSerializeValue(RemoteException.Trace.of(thrown), out);
    }
  }

  private static final class ThrowableReader extends StdDeserializer<Throwable> {
    ThrowableReader() {
      super(Throwable.class);
    }

    @Override
    public Throwable deserialize(JsonParser in, DeserializationContext context) throws IOException {
      return new RemoteException(context.readValue(in, RemoteException.Trace.class));
    }
  }
}
