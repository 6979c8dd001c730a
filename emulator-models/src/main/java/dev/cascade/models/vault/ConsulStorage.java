package dev.cascade.models.vault;

import dev.cascade.models.consul.ConsulCall;
import dev.cascade.models.consul.ConsulClient;
import dev.cascade.models.consul.ConsulReply;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import java.util.Locale;
import java.util.function.Consumer;

/** A server's keys and values in Consul. */
final class ConsulStorage {
  /** Prefix of all keys: {@code path} in Vault's configuration. */
  static final String PREFIX = "vault/";

  /** The type of a storage request. */
  enum Operation {
    GET,
    PUT,
    DELETE,
    LIST;

    final String word = name().toLowerCase(Locale.ROOT);
  }

  private final Env<WireMessage> env;
  private final ConsulClient client;
  private final StorageConfig config;
  private final PermitPool permits;
  private final Metrics.Gauge waiting;

  ConsulStorage(Env<WireMessage> env, ConsulClient client, StorageConfig config) {
    this.env = env;
    this.client = client;
    this.config = config;
    this.permits = new PermitPool(config.parallel(), config.waiting());
    this.waiting = env.metrics().gauge("vault_storage_waiting", "entry", env.host().entry());
  }

  /**
   * Makes a request.
   *
   * @param then callback that receives whether the request succeeded; a missing key counts as
   *     success
   */
  void ask(Operation operation, String key, Consumer<Boolean> then) {
    long sinceNanos = env.monotonicNanos();
    boolean isTaken =
        permits.acquire(
            () ->
                client.ask(
                    config.timeout(),
                    to -> call(operation, PREFIX + key, to),
                    reply -> {
                      permits.release();
                      boolean isDone = !(reply instanceof ConsulReply.Failed);
                      measure(operation, env.monotonicNanos() - sinceNanos, isDone);
                      then.accept(isDone);
                    }));
    waiting.set(permits.waiting());
    if (!isTaken) {
      env.dropped(operation, "storage-queue-full");
      measure(operation, 0, false);
      then.accept(false);
    }
  }

  private ConsulCall call(Operation operation, String key, ReplyTo to) {
    return switch (operation) {
      case GET -> new ConsulCall.Get(key, to);
      case PUT -> new ConsulCall.Put(key, env.self().toString(), to);
      case DELETE -> new ConsulCall.Delete(key, to);
      case LIST -> new ConsulCall.ListKeys(key, to);
    };
  }

  private void measure(Operation operation, long nanos, boolean isDone) {
    String entry = env.host().entry();
    String op = operation.word;
    waiting.set(permits.waiting());
    env.metrics().histogram("vault_storage_seconds", "entry", entry, "op", op).recordNanos(nanos);
    if (!isDone) {
      env.metrics().counter("vault_storage_errors_total", "entry", entry, "op", op).increment();
    }
  }
}
