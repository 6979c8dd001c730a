package dev.cascade.models.linux;

import dev.cascade.history.Invocation;
import dev.cascade.history.Lock;
import dev.cascade.models.jvm.Driver;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.JedisSentinelPool;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.Pool;

/** Takes and frees one lock, which never expires, through Jedis. */
final class RedisLockClient {
  private static final Lock LOCK = Lock.named("job");
  private static final String ACQUIRE =
      "redis.call('set', KEYS[1], ARGV[1], 'nx'); return redis.call('get', KEYS[1]) == ARGV[1] and 1 or 0";
  private static final String RELEASE =
      "return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1]) or 0";

  private RedisLockClient() {}

  /** Takes the address of one server, or those of the sentinels of "locks". */
  public static void main(String[] addresses) throws InterruptedException {
    try (Pool<Jedis> pool = connect(addresses)) {
      while (!Driver.isEnding()) {
        if (call(pool, ACQUIRE, Driver.invoke(LOCK.acquire(Driver.host())))) {
          Thread.sleep(500);
          call(pool, RELEASE, Driver.invoke(LOCK.release(Driver.host())));
        }
        Thread.sleep(ThreadLocalRandom.current().nextInt(100, 900));
      }
    }
  }

  @SuppressWarnings("deprecation") // the pools that services still use
  private static Pool<Jedis> connect(String[] addresses) throws InterruptedException {
    HostAndPort first = HostAndPort.from(addresses[0]);
    while (true) {
      try {
        return addresses.length > 1
            ? new JedisSentinelPool("locks", new LinkedHashSet<>(List.of(addresses)))
            : new JedisPool(first.getHost(), first.getPort());
      } catch (JedisException noSentinel) {
        Thread.sleep(500);
      }
    }
  }

  private static boolean call(Pool<Jedis> pool, String script, Invocation<Void> call) {
    try (Jedis redis = pool.getResource()) {
      if (redis.eval(script, 1, "job", Driver.host()).equals(1L)) {
        call.ok();
        return true;
      }
      call.failed();
    } catch (JedisException unanswered) {
      call.unknown();
    }
    return false;
  }
}
