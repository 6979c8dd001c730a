package dev.cascade.models.load;

import dev.cascade.models.call.Asker;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallClient;
import dev.cascade.models.call.CallClients;
import dev.cascade.models.call.CallEnding;
import dev.cascade.models.call.ConnectionPool;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.ConnectionReuse;
import dev.cascade.models.http.Ending;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.Retries;
import dev.cascade.node.Env;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** Makes one host's requests through the client of a call, for a load with keys of a call. */
final class LoadCalls {
  private final ActorRef<CallClient.MakeFor> client;
  private final List<String> paths;
  private final ClientMeter meter;

  private record PathAsker(String path, int index, ClientMeter meter, Map<String, String> headers)
      implements Asker {
    @Override
    public void attempted() {
      meter.attempted(index);
    }

    @Override
    public void rateLimited() {
      meter.rateLimited();
    }

    @Override
    public void retryDenied() {
      meter.retryDenied();
    }
  }

  LoadCalls(
      Env<?> env, LoadConfig config, ClientMeter meter, Function<String, Upstream> upstreams) {
    this.paths = config.pathNames();
    this.meter = meter;
    int open = Math.max(config.maxVus(), config.peakUsers());
    this.client =
        new CallClients(env, env.host().entry(), LoadModel.PROCESS, open, upstreams)
            .startAlone(config.call(paths.size() == 1 ? paths.get(0) : "/**"));
  }

  /** Returns the call that the other keys of a load describe. */
  static Call plain(
      String target,
      String path,
      Duration timeout,
      @Nullable Retries retries,
      @Nullable ConnectionReuse connections) {
    Call once = Call.of(target, path, timeout);
    Call call = retries == null ? once : once.retries(retries);
    return connections == null
        ? call
        : call.connectionPool(new ConnectionPool(LoadConfig.MAX_USERS, 0, null, null, connections));
  }

  /** Makes a request; the callback runs in the turn of another actor. */
  void make(int path, long key, Map<String, String> body, Consumer<Ending> then) {
    client.tell(
        new CallClient.MakeFor(
            new PathAsker(paths.get(path), path, meter, body),
            new CallClient.Make(HttpRequest.UNKNOWN, key, ending -> then.accept(forUser(ending)))));
  }

  /** A request that the client itself stops is an error to its user. */
  private static Ending forUser(CallEnding ending) {
    return switch (ending) {
      case SUCCESS -> Ending.SUCCESS;
      case TIMEOUT, DEADLINE -> Ending.TIMEOUT;
      case REFUSED -> Ending.REFUSED;
      case RESET -> Ending.RESET;
      default -> Ending.ERROR;
    };
  }
}
