package dev.cascade.jvm.story;

import java.lang.reflect.Method;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the HTTP status in the result of an attempt, as many clients do not throw for a refusal.
 */
final class ReturnedStatus {
  /** Those of OkHttp, Spring, JAX-RS, Apache's clients, Netty, Feign, Ktor and REST Assured. */
  private static final List<String> GETTERS =
      List.of(
          "statusCode",
          "getStatusCode",
          "status",
          "getStatus",
          "getStatusLine",
          "code",
          "getCode",
          "extract");

  /** A response has a status, which has a number. */
  private static final int DEPTH_MAX = 2;

  private ReturnedStatus() {}

  /** Returns a status from 400 to 599; empty for anything else. */
  static Optional<Integer> refusalIn(@Nullable Object result) {
    return in(result).filter(code -> code >= 400 && code < 600);
  }

  /** Returns the status of a response, or a number alone; empty for anything else. */
  static Optional<Integer> in(@Nullable Object result) {
    Optional<Integer> status = Optional.empty();
    if (result instanceof HttpResponse<?> response) {
      status = Optional.of(response.statusCode());
    } else if (result != null
        && (result instanceof Integer || isNamedAsResponse(result.getClass()))) {
      status = numberIn(result, 0);
    }
    return status;
  }

  /** A client may return a proxy, or an anonymous subclass. */
  private static boolean isNamedAsResponse(@Nullable Class<?> type) {
    return type != null
        && (type.getSimpleName().matches(".*(Response|ExchangeResult|Status).*")
            || isNamedAsResponse(type.getSuperclass())
            || Stream.of(type.getInterfaces()).anyMatch(ReturnedStatus::isNamedAsResponse));
  }

  private static Optional<Integer> numberIn(Object value, int depth) {
    if (value instanceof Integer number) {
      return Optional.of(number);
    } else if (depth == DEPTH_MAX) {
      return Optional.empty();
    }
    boolean isStatus = value.getClass().getSimpleName().contains("Status");
    return Stream.concat(
            GETTERS.stream(), isStatus ? Stream.of("value", "getValue") : Stream.empty())
        .flatMap(getter -> read(value, getter).stream())
        .flatMap(part -> numberIn(part, depth + 1).stream())
        .findFirst();
  }

  private static Optional<Object> read(Object owner, String getter) {
    try {
      Method method = owner.getClass().getMethod(getter);
      return method.trySetAccessible()
          ? Optional.ofNullable(method.invoke(owner))
          : Optional.empty();
    } catch (ReflectiveOperationException absent) {
      return Optional.empty();
    }
  }
}
