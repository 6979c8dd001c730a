import java.net.UnknownHostException;
import java.time.Duration;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServer;

/** Serves a greeting, and asks each given host for it, for at most 100 ms. */
public class Greeter {
  public static void main(String[] hosts) throws Exception {
    HttpServer.create().port(80).handle((in, out) -> out.sendString(Mono.just("hello"))).bindNow();
    WebClient client = WebClient.create();
    for (String host : hosts) {
      try {
        Mono<String> call = client.get().uri("http://" + host).retrieve().bodyToMono(String.class);
        String reply = call.block(Duration.ofMillis(100));
        System.out.println("result: " + reply);
      } catch (Exception failed) {
        boolean isUnknown = failed.getCause() instanceof UnknownHostException;
        System.out.println("result: " + (isUnknown ? "unknown" : failed));
      }
    }
  }
}
