import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** Posts ten orders a second. */
public class Client {
  public static void main(String[] url) throws Exception {
    HttpClient client = HttpClient.newHttpClient();
    HttpRequest order =
        HttpRequest.newBuilder(URI.create(url[0]))
            .timeout(Duration.ofSeconds(2))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    int inARow = 0;
    for (long end = System.currentTimeMillis() + 110_000; System.currentTimeMillis() < end; ) {
      try {
        inARow = client.send(order, BodyHandlers.ofString()).statusCode() == 200 ? inARow + 1 : 0;
      } catch (IOException failed) {
        inARow = 0;
      }
      Thread.sleep(100);
    }
    System.out.println("served " + inARow);
  }
}
