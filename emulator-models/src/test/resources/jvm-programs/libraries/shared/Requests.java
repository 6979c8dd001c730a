import dev.cascade.models.jvm.Driver;
import java.util.concurrent.ThreadLocalRandom;

/** The request threads of a service, each with a random pause between its calls. */
public class Requests {
  public interface Call {
    void run() throws Exception;
  }

  public static void start(int threads, int longestPauseMillis, Call call) {
    for (int i = 0; i < threads; i++) {
      new Thread(() -> repeat(longestPauseMillis, call), "request-" + i).start();
    }
  }

  private static void repeat(int longestPauseMillis, Call call) {
    while (!Driver.isEnding()) {
      var operation = Driver.invoke("call");
      try {
        call.run();
        operation.ok();
      } catch (Exception failed) {
        System.out.println(failed);
        operation.unknown();
      }
      sleep(ThreadLocalRandom.current().nextInt(longestPauseMillis));
    }
  }

  /** Returns when the last calls have had time to end. */
  public static void awaitRest() {
    while (!Driver.isEnding()) {
      sleep(500);
    }
    sleep(6000);
  }

  public static void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException never) {
      throw new IllegalStateException(never);
    }
  }
}
