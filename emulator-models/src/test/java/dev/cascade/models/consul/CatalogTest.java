package dev.cascade.models.consul;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Which instances a catalog names. */
class CatalogTest {
  private final Catalog catalog = new Catalog();

  @Test
  void instancesOnCriticalNodesAreNotHealthy() {
    catalog.register("a", "web");
    catalog.register("b", "web");
    catalog.set("b", Catalog.Health.PASSING);
    assertThat(catalog.healthyNodesOf("web")).containsExactly("a", "b");

    catalog.set("b", Catalog.Health.CRITICAL);

    assertThat(catalog.healthyNodesOf("web")).containsExactly("a");
    assertThat(catalog.nodesOf("web")).containsExactly("a", "b");
    assertThat(catalog.takeHealthyChanges()).containsEntry("web", 1);
    assertThat(catalog.critical()).isEqualTo(1);
  }

  @Test
  void aNodeTakesItsServicesWithIt() {
    catalog.set("a", Catalog.Health.CRITICAL);
    catalog.register("a", "web");

    catalog.deregister("a");

    assertThat(catalog.size()).isZero();
    assertThat(catalog.critical()).isZero();
    assertThat(catalog.services()).isEmpty();
  }

  @Test
  void aServiceThatIsRemovedLeavesItsNode() {
    catalog.register("a", "web");
    catalog.register("a", "web");
    catalog.register("a", "db");

    catalog.deregister("a", "web");
    catalog.deregister("a", "web");

    assertThat(catalog.servicesOf("a")).containsExactly("db");
    assertThat(catalog.takeHealthyChanges()).containsEntry("web", 0).containsEntry("db", 1);
  }

  @Test
  void onlyRegistrationsAndRemovalsChangeTheInstances() {
    catalog.register("a", "web");
    catalog.register("a", "db");
    catalog.register("b", "web");
    long changes = catalog.instanceChanges();

    catalog.register("a", "web");
    catalog.set("a", Catalog.Health.CRITICAL);
    assertThat(catalog.instanceCount()).isEqualTo(3);
    assertThat(catalog.instanceChanges()).isEqualTo(changes);

    catalog.deregister("a");
    assertThat(catalog.instanceCount()).isEqualTo(1);
    assertThat(catalog.instanceChanges()).isGreaterThan(changes);
  }

  @Test
  void reportsOnlyTheServicesThatChanged() {
    catalog.register("a", "web");
    catalog.takeHealthyChanges();

    catalog.register("b", "db");

    assertThat(catalog.takeHealthyChanges()).containsOnlyKeys("db");
  }

  @Test
  void onlyNodesWithACheckAreGossips() {
    catalog.register("by-hand", "database");
    catalog.set("member", Catalog.Health.PASSING);

    assertThat(catalog.checked()).containsExactly("member");
  }

  @Test
  void listsCriticalNodesBeforePassingOnesEachByName() {
    catalog.set("vault-1", Catalog.Health.PASSING);
    catalog.set("pod-2", Catalog.Health.CRITICAL);
    catalog.set("others-1", Catalog.Health.PASSING);
    catalog.set("pod-10", Catalog.Health.CRITICAL);

    assertThat(catalog.checked()).containsExactly("pod-10", "pod-2", "others-1", "vault-1");
  }

  @Test
  void aSnapshotIsTheWholeCatalog() {
    catalog.register("a", "web");
    catalog.register("a", "db");
    catalog.set("b", Catalog.Health.CRITICAL);
    Catalog other = new Catalog();
    other.register("c", "old");

    other.restore(catalog.snapshot());

    assertThat(other.snapshot()).isEqualTo(catalog.snapshot());
    assertThat(other.takeHealthyChanges()).containsEntry("web", 1).containsEntry("old", 0);
    assertThat(other.critical()).isEqualTo(1);
    assertThat(other.instanceCount()).isEqualTo(2);
  }
}
