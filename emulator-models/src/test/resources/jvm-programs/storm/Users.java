import feign.Feign;
import feign.FeignException;
import feign.Request;
import feign.RequestLine;
import feign.Retryer;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Calls at a fixed rate, whatever the answers. Each second it prints its attempts, its served calls
 * and its failed ones. Takes a URL, calls a second, attempts a call, the seconds, and the earliest
 * beginning in epoch milliseconds.
 */
public class Users {
  interface Shop {
    @RequestLine("GET /price")
    String price();
  }

  private static final AtomicInteger ATTEMPTS = new AtomicInteger();
  private static final AtomicInteger SERVED = new AtomicInteger();
  private static final AtomicInteger FAILED = new AtomicInteger();

  public static void main(String[] arguments) throws Exception {
    int rate = Integer.parseInt(arguments[1]);
    Shop shop =
        Feign.builder()
            .options(new Request.Options(Duration.ofSeconds(1), Duration.ofSeconds(1), false))
            .retryer(new Retryer.Default(100, 1000, Integer.parseInt(arguments[2])))
            .requestInterceptor(request -> ATTEMPTS.incrementAndGet())
            .target(Shop.class, arguments[0]);
    while (SERVED.get() < 5) { // both sides load their classes
      call(shop);
    }
    Thread.sleep(Math.max(0, Long.parseLong(arguments[4]) - System.currentTimeMillis()));
    System.out.println("begins after " + takeCounts());

    ExecutorService users = Executors.newCachedThreadPool();
    long start = System.nanoTime();
    for (int i = 1; i <= rate * Integer.parseInt(arguments[3]); i++) {
      users.execute(() -> call(shop));
      TimeUnit.NANOSECONDS.sleep(start + i * 1_000_000_000L / rate - System.nanoTime());
      if (i % rate == 0) {
        System.out.println("counts " + takeCounts());
      }
    }
    System.exit(0);
  }

  private static String takeCounts() {
    return ATTEMPTS.getAndSet(0) + " " + SERVED.getAndSet(0) + " " + FAILED.getAndSet(0);
  }

  private static void call(Shop shop) {
    try {
      shop.price();
      SERVED.incrementAndGet();
    } catch (FeignException failed) {
      FAILED.incrementAndGet();
    }
  }
}
