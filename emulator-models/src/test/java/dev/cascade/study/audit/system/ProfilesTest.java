package dev.cascade.study.audit.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.node.Model;
import dev.cascade.node.Occupancy;
import dev.cascade.node.Placement;
import dev.cascade.node.Profile;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.audit.experiment.AuditedSystem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What models tell an audit of their kind and their limits. */
@Tag("incident")
class ProfilesTest {
  record OwnConfig(int threads) {}

  private record OwnModel(@Nullable Profile declared) implements Model<OwnConfig> {
    @Override
    public String name() {
      return "own";
    }

    @Override
    public String summary() {
      return "A model of a user.";
    }

    @Override
    public Class<OwnConfig> configType() {
      return OwnConfig.class;
    }

    @Override
    public Optional<Profile> profile(OwnConfig config) {
      return Optional.ofNullable(declared);
    }

    @Override
    public void place(Placement<OwnConfig> placement) {}
  }

  /** The kind of a system's only entry, and each limit's kind, units, processes and key. */
  private static String profile(ModelCatalog catalog, String model, String config) {
    String text =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: one}
        spec:
          duration: 1m
          topology: [{name: it, model: %s, config: {%s}}]
        """
            .formatted(model, config);
    Emulation system =
        Emulation.of(
            new ScenarioReader(catalog).read(new ScenarioSource("one.yaml", text), Overrides.NONE),
            List.of(),
            1);
    Profile profile = AuditedSystem.of(system).outline.parts.get("it").profile();
    return profile.kind()
        + profile.limits().stream()
            .map(
                one ->
                    " %s %d/%d %s".formatted(one.kind(), one.units(), one.processes(), one.key()))
            .collect(Collectors.joining(","));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          service  | threads: 8, queue: {capacity: 1}, endpoints: [{path: /}]                   | SERVER THREADS 8/1 threads
          service  | workers: 3, threads: 8, queue: {capacity: 1}, endpoints: [{path: /}]       | SERVER THREADS 24/3 threads
          service  | style: async, threads: 2, maxInFlight: 70, queue: {capacity: 1}, endpoints: [{path: /}] | SERVER PERMITS 70/1 maxInFlight
          database | maxConnections: 20, queries: [{path: /q}]                                  | DATABASE CONNECTIONS 20/1 maxConnections
          database | preset: postgresql, queries: [{path: /q}]                                  | DATABASE CONNECTIONS 97/1 maxConnections
          database | maxConnections: 20, reservedConnections: 5, queries: [{path: /q}]          | DATABASE CONNECTIONS 15/1 maxConnections
          cache    | threads: 2, maxMemory: 1MiB                                                | CACHE THREADS 2/1 threads, MEMORY 1048576/1 maxMemory
          limit    | size: 6                                                                    | OTHER PERMITS 6/1 size
          """)
  void limitsAreThoseThatRequestsCanUse(String model, String config, String expected) {
    assertThat(profile(ModelCatalog.load(), model, config)).isEqualTo(expected);
  }

  private static String own(@Nullable Profile declared) {
    return profile(ModelCatalog.of(List.of(new OwnModel(declared))), "own", "threads: 4");
  }

  @Test
  void modelWithoutAProfileIsReadByItsKeys() {
    assertThat(own(null)).isEqualTo("OTHER THREADS 4/1 threads");
  }

  @Test
  void rejectsAMisspeltKey() {
    Profile misspelt =
        Profile.of(Profile.Kind.SERVER, Profile.Limit.of(Occupancy.Kind.THREADS, 4, "thraeds"));

    assertThatThrownBy(() -> own(misspelt))
        .hasMessageContainingAll("model own", "(thraeds)", "Maybe \"threads\"?");
  }
}
