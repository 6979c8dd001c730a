package dev.cascade.history;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kind of an operation, by which progress is judged. Not API.
 *
 * @param name the first word of a user's text for it: {@code get} for {@code get cart-7}
 * @param mayBeRefused whether a working system may refuse it again and again, as far as is known
 * @param mayWait whether its model can make it wait for another operation, as for a held lock
 */
public record OperationKind(String name, boolean mayBeRefused, boolean mayWait) {
  private static final Pattern WORD = Pattern.compile("\\p{L}+");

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
        firstWord(text.startsWith(type.getName()) ? type.getSimpleName() : text),
        true,
        HAS_PRECONDITION.get(type));
  }

  private static String firstWord(String text) {
    Matcher word = WORD.matcher(text);
    return word.find() ? word.group() : "operation";
  }
}
