import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;

/** Serves a greeting, and asks each given host for it, for at most 100 ms. */
public class Greeter {
  public static void main(String[] hosts) throws Exception {
    Vertx vertx = Vertx.vertx();
    vertx.createHttpServer().requestHandler(request -> request.response().end("hello")).listen(80);
    Thread.sleep(100);
    HttpClient client = vertx.createHttpClient();
    for (String host : hosts) {
      try {
        Object reply =
            client
                .request(HttpMethod.GET, 80, host, "/")
                .compose(request -> request.send().compose(response -> response.body()))
                .toCompletionStage()
                .toCompletableFuture()
                .get(100, TimeUnit.MILLISECONDS);
        System.out.println("result: " + reply);
      } catch (Exception failed) {
        boolean isUnknown = failed.getCause() instanceof UnknownHostException;
        System.out.println("result: " + (isUnknown ? "unknown" : failed));
      }
    }
  }
}
