package dev.cascade.scenario.config;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.cascade.node.Guess;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Presets;
import dev.cascade.node.SameAs;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.WorkloadConfig;
import dev.cascade.scenario.ScenarioSource;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a record's file form: its keys, which are optional, and their defaults. It is the
 * single source for the reader and the schema.
 *
 * <p>A key may be left out if its component is {@code @Nullable}, has a {@code
 * JsonProperty.defaultValue} (written as in the file) or a {@link SameAs}, or is a list or map,
 * which is then empty. A component that is a record marked {@link JsonUnwrapped} has no key: the
 * keys of that record stand in its place. A record marked {@link Presets} also has the key {@code
 * preset}, which belongs to no part.
 *
 * @param creator constructor or factory that takes the values of all parts, in order
 * @param role that of the stacks which its key preset may name; null if it takes none
 */
public record RecordShape(
    Class<?> type,
    List<RecordKey> keys,
    Executable creator,
    List<Part> parts,
    Presets.@Nullable Role role) {
  /** The regular expression for millicores, such as {@code 500m}. */
  public static final String MILLICORES = "[0-9]{1,9}m";

  /** Reflection is slow, and a large file has the same few shapes again and again. */
  private static final ClassValue<RecordShape> SHAPES =
      new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
          return read(type);
        }
      };

  private static final ClassValue<Creators> CREATORS =
      new ClassValue<>() {
        @Override
        protected Creators computeValue(Class<?> type) {
          return Creators.in(type);
        }
      };

  /** Parsed defaults, by key and text. */
  private static final Map<String, Tree> DEFAULTS = new ConcurrentSkipListMap<>();

  /**
   * One key.
   *
   * @param name as in the file
   * @param type the value's type
   * @param nullable whether it defaults to null
   * @param defaultText the default as YAML, or null
   * @param description for the schema, or null
   * @param guess the basis of a guessed default; null if the default is not a guess
   * @param sameAs the key whose value is the default, or null
   * @param scaling null if it has no rule
   */
  public record RecordKey(
      String name,
      JavaType type,
      boolean nullable,
      @Nullable String defaultText,
      @Nullable String description,
      @Nullable String guess,
      @Nullable String sameAs,
      Meaning meaning,
      @Nullable Scaling scaling) {
    public boolean required() {
      return !nullable && defaultText == null && sameAs == null && !type.isContainerType();
    }

    /** Whether the value is a fractional number of cores, which may be written as {@code 500m}. */
    public boolean takesMillicores() {
      return (type.hasRawClass(double.class) || type.hasRawClass(Double.class))
          && (name.equals("cores") || name.equals("cpuLimit") || name.endsWith("Cores"));
    }

    /** The parsed default value. */
    public Tree defaultTree() {
      return DEFAULTS.computeIfAbsent(name + ": " + defaultText, key -> parse());
    }

    private Tree parse() {
      Problems problems = new Problems();
      String text = String.valueOf(defaultText);
      Tree tree = YamlParser.parse(new ScenarioSource("the default of " + name, text), problems);
      if (tree == null) {
        throw new IllegalStateException(problems.all().toString());
      }
      return tree;
    }
  }

  /**
   * One parameter of the creator.
   *
   * @param keys its key, or all keys of an unwrapped record
   * @param unwrapped the shape of an unwrapped record; null for a single key
   */
  public record Part(List<RecordKey> keys, @Nullable RecordShape unwrapped) {
    private static Part of(RecordKey key) {
      return new Part(List.of(key), null);
    }
  }

  /** The shape of a record class, or of one with a creator of several properties. */
  public static RecordShape of(Class<?> type) {
    return SHAPES.get(type);
  }

  private static RecordShape read(Class<?> type) {
    List<Part> parts = new ArrayList<>();
    Optional<Method> creator = CREATORS.get(type).properties();
    if (creator.isPresent()) {
      for (Parameter parameter : creator.get().getParameters()) {
        parts.add(
            Part.of(
                key(
                    parameter.getName(),
                    parameter.getParameterizedType(),
                    parameter.getAnnotatedType(),
                    parameter)));
      }
      return shape(type, creator.get(), parts);
    }
    for (RecordComponent component : type.getRecordComponents()) {
      parts.add(part(component));
    }
    return shape(type, constructor(type), parts);
  }

  private static RecordShape shape(Class<?> type, Executable creator, List<Part> parts) {
    List<RecordKey> keys = parts.stream().flatMap(part -> part.keys().stream()).toList();
    List<String> names = keys.stream().map(RecordKey::name).toList();
    if (names.stream().distinct().count() < names.size()) {
      throw new IllegalStateException(
          "The keys of %s (%s) must differ, those of unwrapped records included."
              .formatted(type.getName(), String.join(", ", names)));
    }
    Presets marked = type.getAnnotation(Presets.class);
    if (marked != null) {
      return new RecordShape(
          type, withPreset(keys, marked.value()), creator, List.copyOf(parts), marked.value());
    }
    Presets.Role inner =
        parts.stream()
            .flatMap(part -> Stream.ofNullable(part.unwrapped()))
            .flatMap(shape -> Stream.ofNullable(shape.role()))
            .findFirst()
            .orElse(null);
    return new RecordShape(type, keys, creator, List.copyOf(parts), inner);
  }

  /** Puts the key preset first, in the place of a component of that name. */
  private static List<RecordKey> withPreset(List<RecordKey> keys, Presets.Role role) {
    String own =
        keys.stream()
            .filter(key -> key.name().equals(Preset.KEY))
            .map(key -> key.description() + " Or a further stack")
            .findFirst()
            .orElse("Real " + word(role));
    RecordKey preset =
        new RecordKey(
            Preset.KEY,
            TypeFactory.defaultInstance().constructType(String.class),
            true,
            null,
            own
                + " whose defaults the omitted keys get, required ones too; explain presets lists them.",
            null,
            null,
            Meaning.SHAPE,
            null);
    return Stream.concat(
            Stream.of(preset), keys.stream().filter(key -> !key.name().equals(Preset.KEY)))
        .toList();
  }

  /** The presets that are no rows of the table: the words of a component of that name. */
  public List<String> ownPresets() {
    return parts.stream()
        .flatMap(part -> part.keys().stream())
        .filter(key -> key.name().equals(Preset.KEY) && key.type().isEnumType())
        .flatMap(key -> words(key.type().getRawClass()).keySet().stream())
        .toList();
  }

  private static Part part(RecordComponent component) {
    Field annotated; // Jackson's annotations are on the component's backing field
    try {
      annotated = component.getDeclaringRecord().getDeclaredField(component.getName());
    } catch (NoSuchFieldException impossible) {
      throw new IllegalStateException(impossible);
    }
    if (annotated.isAnnotationPresent(JsonUnwrapped.class)) {
      RecordShape inner = of(component.getType());
      return new Part(inner.keys(), inner);
    }
    return Part.of(
        key(
            component.getName(),
            component.getGenericType(),
            component.getAnnotatedType(),
            annotated));
  }

  private static RecordKey key(
      String name, Type type, AnnotatedType annotatedType, AnnotatedElement annotations) {
    JsonProperty property = annotations.getAnnotation(JsonProperty.class);
    JsonPropertyDescription description = annotations.getAnnotation(JsonPropertyDescription.class);
    Guess guess = annotations.getAnnotation(Guess.class);
    SameAs sameAs = annotations.getAnnotation(SameAs.class);
    Scales scales = annotations.getAnnotation(Scales.class);
    String given = property == null ? "" : property.value();
    String defaultText = property == null ? "" : property.defaultValue();
    return new RecordKey(
        given.isEmpty() ? name : given,
        TypeFactory.defaultInstance().constructType(type),
        annotatedType.isAnnotationPresent(Nullable.class),
        defaultText.isEmpty() ? null : defaultText,
        about(description, guess, sameAs),
        guess == null ? null : guess.value(),
        sameAs == null ? null : sameAs.value(),
        meaning(given.isEmpty() ? name : given, annotations),
        scales == null ? null : scales.value());
  }

  private static Meaning meaning(String name, AnnotatedElement annotations) {
    Means means = annotations.getAnnotation(Means.class);
    if (means != null) {
      return means.value();
    }
    boolean othersDeclare =
        annotations instanceof Field field
            && Arrays.stream(field.getDeclaringClass().getDeclaredFields())
                .anyMatch(
                    one ->
                        one.isAnnotationPresent(Means.class)
                            || one.isAnnotationPresent(Scales.class));
    return othersDeclare ? Meaning.OTHER : Meaning.ofKey(name);
  }

  /** A description, which also says what is special about the default. */
  private static @Nullable String about(
      @Nullable JsonPropertyDescription description,
      @Nullable Guess guess,
      @Nullable SameAs sameAs) {
    String words = description == null ? "" : description.value();
    if (guess != null) {
      words +=
          (words.isEmpty() ? "" : " ") + "The default is an assumption: " + guess.value() + ".";
    }
    if (sameAs != null) {
      words += (words.isEmpty() ? "" : " ") + "The default is the value of " + sameAs.value() + ".";
    }
    return words.isEmpty() ? null : words;
  }

  public List<String> names() {
    return keys.stream().map(RecordKey::name).toList();
  }

  private static Constructor<?> constructor(Class<?> type) {
    Class<?>[] types =
        Arrays.stream(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor;
    } catch (NoSuchMethodException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** The static factory that parses a value from a string, if the type has one. */
  public static Optional<Method> textCreator(Class<?> type) {
    return CREATORS.get(type).text();
  }

  /** A type's static factories: one that takes properties, and one that takes a string. */
  private record Creators(Optional<Method> properties, Optional<Method> text) {
    static Creators in(Class<?> type) {
      List<Method> creators =
          Arrays.stream(type.getDeclaredMethods())
              .filter(method -> Modifier.isStatic(method.getModifiers()))
              .filter(method -> method.isAnnotationPresent(JsonCreator.class))
              .toList();
      creators.forEach(method -> method.setAccessible(true));
      return new Creators(
          creators.stream()
              .filter(
                  method ->
                      method.getAnnotation(JsonCreator.class).mode() == JsonCreator.Mode.PROPERTIES)
              .findFirst(),
          creators.stream()
              .filter(
                  method ->
                      Arrays.equals(method.getParameterTypes(), new Class<?>[] {String.class}))
              .findFirst());
    }
  }

  /** Whether a type is written as a mapping, rather than only as a string. */
  public static boolean isMapping(Class<?> type) {
    if (type == WorkloadConfig.class) {
      return false; // its keys depend on the model beside it
    }
    if (!type.isRecord()) {
      return CREATORS.get(type).properties().isPresent();
    }
    return textCreator(type).isEmpty() || of(type).creator().isAnnotationPresent(JsonCreator.class);
  }

  /**
   * The constants of an enum by the words that files use: {@code LEAST_REQUEST} is least-request.
   */
  public static Map<String, Object> words(Class<?> type) {
    Map<String, Object> words = new LinkedHashMap<>();
    for (Object constant : type.getEnumConstants()) {
      words.put(word((Enum<?>) constant), constant);
    }
    return words;
  }

  /** The word that files use for a constant. */
  public static String word(Enum<?> constant) {
    try {
      JsonProperty property =
          constant.getDeclaringClass().getField(constant.name()).getAnnotation(JsonProperty.class);
      if (property != null && !property.value().isEmpty()) {
        return property.value();
      }
    } catch (NoSuchFieldException impossible) {
      throw new IllegalStateException(impossible);
    }
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
