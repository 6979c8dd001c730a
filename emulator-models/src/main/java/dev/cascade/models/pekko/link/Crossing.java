package dev.cascade.models.pekko.link;

import dev.cascade.jvm.driver.ValueCopy;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.models.pekko.store.DurableValue;
import dev.cascade.models.pekko.store.StoreReply;
import dev.cascade.models.pekko.store.StoreRequest;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import java.util.List;
import java.util.Optional;

/** Copies the messages and stored values of a node between its classes and the test's. */
final class Crossing implements Disk {
  private final Env<?> env;
  private final ClassLoader test;

  Crossing(Env<?> env, ClassLoader test) {
    this.env = env;
    this.test = test;
  }

  /** The store's own values hold only bytes, numbers and texts. */
  private static boolean isCommon(Object value) {
    return value instanceof StoreRequest
        || value instanceof StoreReply
        || value instanceof DurableValue;
  }

  <T> T out(T value) {
    return isCommon(value) ? value : ValueCopy.of(value, test);
  }

  <T> T in(T value) {
    return isCommon(value) ? value : ValueCopy.intoProgram(value);
  }

  private Disk disk() {
    return env.disk(Lifetime.MACHINE);
  }

  @Override
  public void write(String file, Object value) {
    Object copy = out(value);
    GuestThread.current().systemRun(() -> disk().write(file, copy));
  }

  @Override
  public <T> Optional<T> read(String file, Class<T> type) {
    return GuestThread.current()
        .systemCall(() -> disk().read(file, Object.class))
        .map(value -> type.cast(in(value)));
  }

  @Override
  public void delete(String file) {
    GuestThread.current().systemRun(() -> disk().delete(file));
  }

  @Override
  public List<String> files() {
    return GuestThread.current().systemCall(() -> disk().files());
  }
}
