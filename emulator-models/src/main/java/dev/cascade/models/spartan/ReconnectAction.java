package dev.cascade.models.spartan;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Operation;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Operator action that only ends sessions, so that their clients open new ones. */
final class ReconnectAction implements Action<SpartanConfig, ReconnectAction.Parameters> {
  /** Parameters of the action. */
  record Parameters(
      @JsonPropertyDescription(
              "Host names of the services that lose their sessions. If absent, all services of the target do.")
          List<String> hosts,
      @JsonPropertyDescription(
              "Host name of the instance that the services lose. If absent, each service loses its current instance, whichever that is.")
          @Nullable String from,
      @JsonPropertyDescription(
              "Host name of the instance that the services connect to next. If absent, each service chooses another instance.")
          @Nullable String to,
      @JsonPropertyDescription("Period in which all of the sessions end, each at a random time.")
          @JsonProperty(defaultValue = "10ms")
          Duration within) {
    Parameters {
      hosts = List.copyOf(hosts);
      if (within.isNegative()) {
        throw new IllegalArgumentException("The within (" + within + ") cannot be negative.");
      }
    }
  }

  @Override
  public String name() {
    return "reconnect";
  }

  @Override
  public String summary() {
    return "Ends sessions, so that their clients open others.";
  }

  @Override
  public Optional<String> describe(String target, Parameters parameters) {
    int hosts = parameters.hosts().size();
    String clients =
        (hosts == 0 ? "" : hosts + (hosts == 1 ? " client in " : " clients in ")) + target;
    return Optional.of(
        parameters.from() == null
            ? "made %s reconnect".formatted(clients)
            : "ended the sessions of %s with %s".formatted(clients, parameters.from()));
  }

  @Override
  public Class<Parameters> parameters() {
    return Parameters.class;
  }

  @Override
  public void perform(Operation<SpartanConfig> operation, Parameters parameters) {
    RandomStream random = operation.random();
    for (HostInfo host : operation.hosts()) {
      if (parameters.hosts().isEmpty() || parameters.hosts().contains(host.name())) {
        operation.command(
            Address.of(host.name(), SpartanModel.CLIENT),
            new Spartan.Reconnect(parameters.from(), parameters.to()),
            Duration.ofNanos(Math.round(random.nextDouble() * parameters.within().toNanos())));
      }
    }
  }
}
