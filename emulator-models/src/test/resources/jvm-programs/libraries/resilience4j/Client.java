import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.IllegalStateTransitionException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.time.Duration;

/** Calls through a breaker. Its argument says whether a timer makes that half open. */
public class Client {
  public static void main(String[] arguments) {
    CircuitBreaker breaker =
        CircuitBreaker.of(
            "server",
            CircuitBreakerConfig.custom()
                .slidingWindowSize(6)
                .minimumNumberOfCalls(6)
                .permittedNumberOfCallsInHalfOpenState(3)
                .waitDurationInOpenState(Duration.ofSeconds(2))
                .automaticTransitionFromOpenToHalfOpenEnabled(arguments[0].equals("timer"))
                .build());
    Requests.start(
        6,
        2000,
        () -> {
          try {
            breaker.executeCallable(Client::get);
          } catch (IllegalStateTransitionException broken) {
            throw new AssertionError(broken.getMessage(), broken);
          }
        });
  }

  private static byte[] get() throws Exception {
    URLConnection call = new URL("http://server-1:8080/").openConnection();
    call.setConnectTimeout(2000);
    call.setReadTimeout(2000);
    try (InputStream body = call.getInputStream()) {
      return body.readAllBytes();
    }
  }
}
