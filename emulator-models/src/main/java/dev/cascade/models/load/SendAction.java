package dev.cascade.models.load;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Operator action that sends single requests, such as a migration or a report. */
final class SendAction implements Action<LoadConfig, SendAction.Requests> {

  /** Parameters of the scenario step. */
  record Requests(
      @JsonProperty(defaultValue = "1")
          @JsonPropertyDescription("Number of requests that all hosts together send at once.")
          int count) {
    Requests {
      if (count < 1) {
        throw new IllegalArgumentException("The count (" + count + ") must be at least 1.");
      }
    }
  }

  @Override
  public String name() {
    return "send";
  }

  @Override
  public String summary() {
    return "Sends one request of a load, or several at once, in addition to its others.";
  }

  @Override
  public Class<Requests> parameters() {
    return Requests.class;
  }

  @Override
  public void check(LoadConfig config, Requests requests) {
    config.requireEmulated();
    if (config.stream() != null) {
      throw new IllegalArgumentException(
          "The target is a load of streams, which sends only handshakes. Maybe another load?");
    }
    if (requests.count() > config.maxVus()) {
      throw new IllegalArgumentException(
          "The count (%d) is above the load's maxVUs (%d). Maybe raise the maxVUs?"
              .formatted(requests.count(), config.maxVus()));
    }
  }

  @Override
  public Optional<String> describe(String target, Requests requests) {
    return Optional.of(
        requests.count() == 1
            ? "sent one request of " + target
            : "sent %d requests of %s at once".formatted(requests.count(), target));
  }

  @Override
  public void perform(Operation<LoadConfig> operation, Requests requests) {
    List<HostInfo> hosts = operation.hosts();
    for (int i = 0; i < Math.min(hosts.size(), requests.count()); i++) {
      operation.command(
          Address.of(hosts.get(i).name(), LoadModel.PROCESS),
          new Client.Send(new LoadShare(i, hosts.size()).of(requests.count())),
          Duration.ZERO);
    }
  }
}
