import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.BasicHttpClientResponseHandler;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.core5.util.Timeout;

/** Six threads share two connections, and wait for one for half a second at most. */
public class Client {
  public static void main(String[] arguments) {
    var pool = new PoolingHttpClientConnectionManager();
    pool.setDefaultMaxPerRoute(2);
    RequestConfig timeouts =
        RequestConfig.custom()
            .setConnectionRequestTimeout(Timeout.ofMilliseconds(500))
            .setConnectTimeout(Timeout.ofSeconds(2))
            .setResponseTimeout(Timeout.ofSeconds(2))
            .build();
    var http =
        HttpClients.custom().setConnectionManager(pool).setDefaultRequestConfig(timeouts).build();
    Requests.start(
        6,
        2000,
        () ->
            http.execute(
                new HttpGet("http://server-1:8080/"), new BasicHttpClientResponseHandler()));
    Requests.awaitRest();
    assert pool.getTotalStats().getLeased() == 0 : "A connection has leaked.";
  }
}
