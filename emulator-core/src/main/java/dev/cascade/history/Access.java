package dev.cascade.history;

import dev.cascade.history.RecordedOperation.Status;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An operation of the bundled models. The search uses its kind to skip orders that cannot matter.
 *
 * @param expected the state that a compare-and-set or a lock operation changes
 * @param value the state that it writes
 * @param hash the hash code of its values when it was made, to detect a later change
 */
record Access<S, R>(
    Cell<S> cell,
    Kind kind,
    String name,
    @Nullable S expected,
    @Nullable S value,
    @Nullable UnaryOperator<S> function,
    int hash)
    implements SequentialOperation<S, R> {
  Access {
    hash = cell.hash(expected, value); // also of a copy, whose enums may have other hashes
  }

  enum Kind {
    READ,
    WRITE,
    DELETE,
    COMPARE_AND_SET,
    UPDATE,
    UPDATE_AND_GET,
    ACQUIRE,
    RELEASE
  }

  /** The identity of an object. It lacks the initial state, so that a conflict is noticed. */
  record Name(String model, String name, @Nullable Object key) {
    @Override
    public String toString() {
      return (key == null ? "" : "key " + key + " of ")
          + (name.isEmpty() ? "the " + model : model + " " + name);
    }
  }

  /** A register, a lock, or one key of a store. */
  record Cell<S>(Name name, @Nullable S initial) {
    <R> Access<S, R> access(Kind kind, String verb, @Nullable S expected, @Nullable S value) {
      Values.requireEquals(expected);
      Values.requireEquals(value);
      return new Access<>(this, kind, verb, expected, value, null, 0);
    }

    <R> Access<S, R> update(Kind kind, String label, UnaryOperator<S> function) {
      return new Access<>(this, kind, label, null, null, function, 0);
    }

    private int hash(@Nullable S expected, @Nullable S value) {
      return Objects.hash(name.key(), initial, expected, value);
    }
  }

  @Override
  public Object object() {
    return cell.name();
  }

  @Override
  public @Nullable S initial() {
    return cell.initial();
  }

  @Override
  public boolean isPossible(@Nullable S state) {
    return switch (kind) {
      case ACQUIRE -> state == null || state.equals(value);
      case RELEASE -> Objects.equals(state, expected);
      default -> true;
    };
  }

  @Override
  public @Nullable S next(@Nullable S state) {
    return switch (kind) {
      case READ -> state;
      case WRITE, DELETE -> value;
      case COMPARE_AND_SET, ACQUIRE, RELEASE -> Objects.equals(state, expected) ? value : state;
      case UPDATE, UPDATE_AND_GET -> updated(state);
    };
  }

  @Override
  @SuppressWarnings("unchecked") // the models declare the type that each kind returns
  public @Nullable R result(@Nullable S state) {
    return switch (kind) {
      case READ -> (R) state;
      case COMPARE_AND_SET -> (R) Boolean.valueOf(Objects.equals(state, expected));
      case UPDATE_AND_GET -> (R) updated(state);
      default -> null;
    };
  }

  @SuppressWarnings("NullAway") // the function is documented to get null for an absent value
  private @Nullable S updated(@Nullable S state) {
    return function.apply(state);
  }

  /** Refuses an operation that the client has recorded wrongly. */
  void validate(RecordedOperation recorded) {
    if (hash != cell.hash(expected, value)) {
      throw new IllegalArgumentException(
          "A value of "
              + this
              + " by "
              + recorded.client()
              + " was changed after the call. Maybe pass a copy, such as List.copyOf(value)?");
    }
    if (kind == Kind.COMPARE_AND_SET
        && recorded.status() == Status.OK
        && !(recorded.result() instanceof Boolean)) {
      throw new IllegalArgumentException(
          "The result of "
              + this
              + " by "
              + recorded.client()
              + " is missing. Maybe call ok(true) or ok(false)?");
    }
  }

  @Override
  public String toString() {
    String arguments =
        switch (kind) {
          case WRITE, ACQUIRE -> String.valueOf(value);
          case RELEASE -> String.valueOf(expected);
          case COMPARE_AND_SET -> expected + ", " + value;
          default -> "";
        };
    Object key = cell.name().key();
    if (function != null) {
      return key == null ? name : name + " on " + key;
    }
    return name
        + "("
        + (key == null ? "" : key + (arguments.isEmpty() ? "" : ", "))
        + arguments
        + ")";
  }
}
