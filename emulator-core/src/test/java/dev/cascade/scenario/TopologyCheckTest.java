package dev.cascade.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.HostSpec;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.Surroundings;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopologyCheckTest {
  record Config(String target) {}

  /** Asks for the paths of its target, as a load does. */
  private static final class Caller implements Model<Config> {
    int offers;

    @Override
    public String name() {
      return "caller";
    }

    @Override
    public String summary() {
      return "Counts its offers.";
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public void place(Placement<Config> placement) {
      placement.template("server", HostSpec.cores(1), boot -> {});
      placement.replicas("server");
    }

    @Override
    public void check(String entry, Config config, Surroundings others) {
      assertThat(others.offer(config.target()).paths()).containsExactly("/" + config.target());
    }

    @Override
    public Offer offer(String entry, Config config, Surroundings others) {
      offers++;
      return new Offer(List.of("/" + entry), true);
    }
  }

  /** An imported proxy has a load for each route, and its offer takes quadratic time (issue 62). */
  @Test
  void computesAnOfferOnceForAllCallers() {
    Caller model = new Caller();
    ScenarioBuilder scenario = Scenario.named("many");
    for (int i = 0; i < 30; i++) {
      scenario.entry("part" + i, model, new Config("part" + i % 2), 1);
    }

    assertThat(scenario.build(ModelCatalog.of(List.of(model))).topology()).hasSize(30);
    assertThat(model.offers).isEqualTo(2);
  }
}
