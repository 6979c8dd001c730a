package dev.cascade.models.pekko.store;

import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.pekko.TestApplication;
import dev.cascade.models.pekko.TestCluster;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import java.util.List;
import org.slf4j.event.Level;

/** Runs with a store {@code db}, in which each message passes through its serialized form. */
final class TestStore {
  private TestStore() {}

  /** Nodes without remoting, whose configuration names plugins that are not on the class path. */
  static TestApplication ledgers(int count, String settings, TestApplication.Guardian guardian) {
    return new TestApplication(
        count, "pekko.actor.provider = local\n" + Ledger.JDBC + settings, guardian);
  }

  static Emulation emulation(
      int seconds, PekkoNodes nodes, PekkoStoreConfig config, String... steps) {
    return Emulation.of(
            TestCluster.scenario(seconds, nodes.store("db").logging(Level.ERROR, expected -> {}))
                .entry(PekkoStore.entry("db", config)))
        .options(RunOptions.DEFAULT.checked(true))
        .with(DrawnSteps.adding(List.of(steps)));
  }

  static Emulation emulation(int seconds, TestApplication application, String... steps) {
    return emulation(seconds, application.nodes(), PekkoStoreConfig.defaults(), steps);
  }

  /** Runs to the end, which the run must reach. */
  static RunResult run(int seconds, TestApplication application, String... steps) {
    return TestCluster.run(emulation(seconds, application, steps));
  }

  /** Returns the message of a run that must fail. */
  static String failure(int seconds, TestApplication application, String... steps) {
    return emulation(seconds, application, steps).run().end().failure().message();
  }

  /** A step after which the target runs again within three seconds. */
  static String reboot(int second, String target) {
    return "{at: %ds, action: crash, target: %s, duration: 1s}".formatted(second, target);
  }

  static String cut(int second, String target, String against, int seconds) {
    return "{at: %ds, action: partition, target: %s, against: %s, duration: %ds}"
        .formatted(second, target, against, seconds);
  }
}
