package dev.cascade.history;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kind of an operation, by which progress is judged. Not API.
 *
 * @param name the first word of a user's text for it: {@code get} for {@code get cart-7}. A
 *     record's default text begins with its class, so its components that are enums, booleans or
 *     null are added.
 * @param mayBeRefused whether a working system may refuse it again and again, as far as is known
 * @param mayWait whether its model can make it wait for another operation, as for a held lock
 */
public record OperationKind(String name, boolean mayBeRefused, boolean mayWait) {
  private static final Pattern WORD = Pattern.compile("\\p{L}+");

  /** Components that name a kind whatever their type; Jepsen calls it {@code f}. */
  private static final List<String> KIND_NAMES =
      List.of("kind", "type", "op", "f", "method", "verb");

  private static final ClassValue<List<Method>> ACCESSORS =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
          return Stream.of(type.getRecordComponents())
              .map(RecordComponent::getAccessor)
              .filter(Method::trySetAccessible)
              .toList();
        }
      };

  private static final ClassValue<Boolean> HAS_PRECONDITION =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return Stream.of(type.getMethods())
              .anyMatch(
                  one ->
                      one.getName().equals("isPossible")
                          && one.getDeclaringClass() != SequentialOperation.class);
        }
      };

  public static OperationKind of(SequentialOperation<?, ?> operation) {
    if (operation instanceof Access<?, ?> access) {
      return switch (access.kind()) {
        case READ, WRITE, DELETE -> new OperationKind(access.name(), false, false);
        case ACQUIRE -> new OperationKind(access.name(), true, true);
        default -> new OperationKind(firstWord(access.name()), true, false);
      };
    }
    Class<?> type = operation.getClass();
    String text = operation.toString();
    return new OperationKind(
        firstWord(text.startsWith(type.getName()) ? type.getSimpleName() : text)
            + (type.isRecord() && text.startsWith(type.getSimpleName() + "[")
                ? variant(operation)
                : ""),
        true,
        HAS_PRECONDITION.get(type));
  }

  /** Returns {@code " PUT"} for {@code Op[type=PUT, key=7]}, also if the type is a string. */
  private static String variant(SequentialOperation<?, ?> operation) {
    StringBuilder variant = new StringBuilder();
    for (Method accessor : ACCESSORS.get(operation.getClass())) {
      Object value;
      try {
        value = accessor.invoke(operation);
      } catch (ReflectiveOperationException failed) {
        throw new IllegalArgumentException("Cannot read " + accessor, failed);
      }
      if (value instanceof Boolean || value == null) {
        variant.append(' ').append(accessor.getName()).append('=').append(value);
      } else if (!value.equals(operation.object())
          && (value instanceof Enum || KIND_NAMES.contains(accessor.getName()))) {
        variant.append(withoutArguments(value));
      }
    }
    return variant.toString();
  }

  /** Arguments, or a function's identity, would make each operation a kind of its own. */
  private static String withoutArguments(Object kind) {
    if (kind instanceof Enum || kind instanceof Number || kind instanceof Character) {
      return " " + kind;
    } else if (kind instanceof String text) {
      return " " + text.split("[ (]", 2)[0];
    }
    return kind.getClass().isHidden() ? "" : " " + kind.getClass().getSimpleName();
  }

  private static String firstWord(String text) {
    Matcher word = WORD.matcher(text);
    return word.find() ? word.group() : "operation";
  }
}
