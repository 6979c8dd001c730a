package dev.cascade.models.jvm;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Cost;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The cost of a method or of some threads. The costs of all rules that match add up. */
public record CostRule(
    @JsonPropertyDescription(
            "Method that pays for each call, as com.example.Shop.price, or as com.example.Shop.price(String, int) for one overload.")
        @Nullable String method,
    @JsonPropertyDescription(
            "Name of the workers of a ThreadPoolExecutor or ForkJoinPool that pay once for each task. A * stands for any text.")
        @Nullable String thread,
    @JsonPropertyDescription("CPU time of each payment, on the host's cores.")
        @JsonProperty(defaultValue = "0s")
        Duration cpu,
    @JsonPropertyDescription("Time for which the thread then blocks, as in a read from a socket.")
        @JsonProperty(defaultValue = "0s")
        Duration blocks) {
  public CostRule {
    if ((method == null) == (thread == null)) {
      throw new IllegalArgumentException(
          "A cost takes either a method or a thread. Maybe method: com.example.Shop.price?");
    }
    if (method != null && !method.matches("(?U)([\\w$]+\\.)+[\\w$-]+(\\([\\w\\[\\], ]*\\))?")) {
      throw new IllegalArgumentException(
          "The method (%s) of a cost needs a class and a name, with no * and no packages of parameters. Maybe as in com.example.Shop.price(String, int)?"
              .formatted(method));
    }
    if (Cost.of(cpu, blocks).isFree()) {
      throw new IllegalArgumentException(
          "The cost (%s) has no effect. Maybe give it cpu or blocks?"
              .formatted(method == null ? thread : method));
    }
  }

  static CostRule of(@Nullable String method, @Nullable String thread, Cost cost) {
    return new CostRule(
        method,
        thread,
        Duration.ofNanos(cost.workNanos()),
        Duration.ofNanos(cost.holdNanos() + cost.diskNanos()));
  }
}
