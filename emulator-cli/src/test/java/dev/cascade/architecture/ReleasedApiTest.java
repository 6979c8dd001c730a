package dev.cascade.architecture;

import static dev.cascade.node.HostSpec.CpuDiscipline.FIRST_COME_FIRST_SERVED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.DiskSpace;
import dev.cascade.node.HostSpec;
import dev.cascade.node.HostSpecCopy;
import dev.cascade.node.Reference;
import dev.cascade.node.ReferenceCopy;
import dev.cascade.scenario.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Programs that were written against a release still compile. */
class ReleasedApiTest {
  @ParameterizedTest
  @FieldSource("dev.cascade.architecture.ApiListing#RELEASES")
  void keepsTheSignaturesOf(String release) throws IOException {
    SortedMap<String, SortedSet<String>> released = ApiListing.of(release);

    List<String> breaks = new ArrayList<>();
    released.forEach((type, then) -> breaks.addAll(breaks(type, then)));

    assertThat(released)
        .containsKeys(
            "dev.cascade.node.Env",
            "dev.cascade.run.RunResult$Recording",
            "dev.cascade.models.service.ServiceConfig");
    assertThat(breaks).isEmpty();
  }

  /** Issue 46: two generated methods were lost, as no listing had their classes. */
  @Test
  void listingsHaveTheGeneratedClassesOfTheApi() throws Exception {
    String generated = "dev.cascade.node.QueueSpecCopy";

    assertThat(ApiListing.apiTypes())
        .contains(generated, "dev.cascade.fault.TargetCopy")
        .containsAll(ApiListing.of("24de5bf0").keySet());
    assertThat(ApiListing.of("86c48bbb")).containsKeys(generated, "dev.cascade.node.HostSpecCopy");
    assertThat(ApiListing.of("24de5bf0"))
        .containsKeys(
            generated,
            "dev.cascade.scenario.patch.ScenarioPatch",
            "dev.cascade.models.code.JavaCode");
  }

  @Test
  void listsTheRecipesAndDecodersButNotTheRuntime() throws Exception {
    assertThat(ApiListing.apiTypes())
        .contains("dev.cascade.models.jvm.Kafka", "dev.cascade.models.jvm.MessageCheck")
        .filteredOn(type -> type.startsWith("dev.cascade.jvm."))
        .containsExactly(
            "dev.cascade.jvm.decode.Decoder", "dev.cascade.jvm.decode.Decoder$Message");
  }

  @Test
  void writtenOutBuildersKeepEveryComponent() {
    HostSpec host =
        new HostSpec(
            2, FIRST_COME_FIRST_SERVED, 0.5, 1e6, Settings.of(DiskSpace.class, "{size: 1Gi}"));
    Reference reference = new Reference("db", List.of("database"), List.of("web"), "target");

    assertThat(HostSpecCopy.of(host).build()).isEqualTo(host);
    assertThat(HostSpecCopy.stream(host)).hasSize(HostSpec.class.getRecordComponents().length);
    assertThat(HostSpecCopy.HostSpec(2, FIRST_COME_FIRST_SERVED, 0.5, 1e6))
        .isEqualTo(host.diskSpace(null));
    assertThat(ReferenceCopy.of(reference).build()).isEqualTo(reference);
    assertThat(ReferenceCopy.stream(reference))
        .hasSize(Reference.class.getRecordComponents().length);
    assertThat(ReferenceCopy.Reference("db", List.of("database"), List.of("web")))
        .isEqualTo(Reference.to("db", "database").or(List.of("web")));
  }

  @Test
  void reportsARemovedConstructorAndAChangedMethod() {
    assertThat(breaks(Grown.class.getName(), ApiListing.signatures(Small.class)))
        .map(line -> line.substring(line.indexOf(": ") + 2))
        .containsExactly("new(int) is gone", "size(): int is gone");
  }

  @Test
  void reportsANewAbstractMethodButNotANewDefaultMethod() {
    assertThat(breaks(Wider.class.getName(), ApiListing.signatures(Narrow.class)))
        .singleElement()
        .asString()
        .contains("abstract stop() is new");
  }

  @Test
  void reportsAMovedType() {
    assertThat(breaks("dev.cascade.run.Env", ApiListing.signatures(Narrow.class)))
        .containsExactly("dev.cascade.run.Env is gone");
  }

  private static List<String> breaks(String type, SortedSet<String> then) {
    SortedSet<String> now;
    try {
      now = ApiListing.signatures(ApiListing.load(type));
    } catch (ClassNotFoundException gone) {
      return List.of(type + " is gone");
    }
    List<String> breaks = new ArrayList<>();
    for (String line : then) {
      if (!now.contains(line) && !line.startsWith(ApiListing.ABSTRACT)) {
        breaks.add("%s: %s is gone".formatted(type, line));
      }
    }
    for (String line : now) {
      if (!then.contains(line) && line.startsWith(ApiListing.ABSTRACT) && then.contains("open")) {
        breaks.add("%s: %s is new. Maybe make it a default method?".formatted(type, line));
      }
    }
    return breaks;
  }

  public record Small(int size) {}

  public record Grown(long size, int more) {}

  public interface Narrow {
    void start();
  }

  public interface Wider {
    void start();

    void stop();

    default void pause() {}
  }
}
