import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.JedisPoolConfig;

/** Six threads share two connections. */
public class Client {
  public static void main(String[] arguments) {
    JedisPoolConfig config = new JedisPoolConfig();
    config.setMaxTotal(2);
    config.setMaxWaitMillis(2000);
    JedisPool pool = new JedisPool(config, "server-1", 8080, 2000);
    Requests.start(
        6,
        1000,
        () -> {
          try (Jedis redis = pool.getResource()) {
            redis.set("key", "value");
          }
        });
    Requests.awaitRest();
    assert pool.getNumActive() == 0 : "A connection has leaked.";
  }
}
