package dev.cascade.os.decode;

import dev.cascade.jvm.decode.Decoder;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Loads and creates decoders, and explains their failures. */
public final class Decoders {
  private Decoders() {}

  /**
   * Finds a user's decoder, and runs none of its code.
   *
   * @throws IllegalArgumentException if the class is missing or unfit
   */
  public static Class<? extends Decoder> load(String name, ClassLoader loader) {
    try {
      Class<?> type = Class.forName(name, false, loader);
      if (!Decoder.class.isAssignableFrom(type) || Modifier.isAbstract(type.getModifiers())) {
        throw new IllegalArgumentException(
            "The decoder (%s) must be a concrete class that implements %s."
                .formatted(name, Decoder.class.getName()));
      }
      return type.asSubclass(Decoder.class).getDeclaredConstructor().getDeclaringClass();
    } catch (ClassNotFoundException | LinkageError missing) {
      throw new IllegalArgumentException(
          "The decoder (%s) cannot be loaded. Maybe add its jar to --models, or to the test's class path?"
              .formatted(name),
          missing);
    } catch (NoSuchMethodException unfit) {
      throw new IllegalArgumentException(
          "The decoder (%s) has no constructor without parameters. Maybe add one, or make the class static?"
              .formatted(name),
          unfit);
    }
  }

  /** Returns a new instance of a user's decoder. */
  public static Decoder create(Class<? extends Decoder> type) {
    try {
      Constructor<? extends Decoder> constructor = type.getDeclaredConstructor();
      constructor.setAccessible(true);
      return constructor.newInstance();
    } catch (ReflectiveOperationException | LinkageError thrown) {
      throw failure(
          type, "in its constructor.", Objects.requireNonNullElse(thrown.getCause(), thrown));
    }
  }

  /**
   * Returns the body of an HTTP/1.x response as text, without chunks and gzip; empty if it has
   * none, or another encoding.
   *
   * @param response one character for each byte; it may be cut short
   */
  public static String httpBodyOf(String response) {
    return HttpBody.of(response);
  }

  /** Returns new instances of some decoders, and then of the built-in ones. */
  static List<Decoder> create(List<Supplier<Decoder>> own) {
    List<Decoder> all = new ArrayList<>();
    own.forEach(one -> all.add(one.get()));
    all.addAll(
        List.of(
            new HttpDecoder(),
            new PostgresDecoder(),
            new KafkaDecoder(),
            new RedisDecoder(),
            new MySqlDecoder()));
    return all;
  }

  static IllegalStateException failure(Class<?> type, String occasion, Throwable thrown) {
    String place =
        Stream.of(thrown.getStackTrace())
            .filter(frame -> frame.getClassName().equals(type.getName()))
            .findFirst()
            .map(frame -> " (%s:%d)".formatted(frame.getFileName(), frame.getLineNumber()))
            .orElse("");
    String text =
        "The decoder (%s) failed %s\nIt threw %s%s"
            .formatted(type.getName(), occasion, thrown, place);
    return new IllegalStateException(text, thrown);
  }
}
