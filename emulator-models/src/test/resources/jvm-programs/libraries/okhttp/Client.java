import dev.cascade.models.jvm.Driver;
import java.io.IOException;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;

/** Posts each payment once. Its argument says whether OkHttp may retry, as it does by default. */
public class Client {
  public static void main(String[] arguments) {
    OkHttpClient http =
        new OkHttpClient.Builder().retryOnConnectionFailure(arguments[0].equals("retry")).build();
    for (int number = 0; !Driver.isEnding(); number++) {
      String id = "payment-" + number;
      var payment = Driver.send("all", id);
      Request post =
          new Request.Builder().url("http://server-1:8080/").post(RequestBody.create(null, id)).build();
      try {
        http.newCall(post).execute().body().string();
        payment.ok();
      } catch (IOException failed) {
        payment.unknown();
      }
      Requests.sleep(500);
    }
  }
}
