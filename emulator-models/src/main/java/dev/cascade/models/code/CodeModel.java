package dev.cascade.models.code;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.WithoutBodies;
import dev.cascade.models.load.ClientMeter;
import dev.cascade.node.Facility;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The model of one entry of {@link JavaCode}. No file can name it, since it holds the code. */
record CodeModel(
    String name, Consumer<Host> start, List<String> counters, List<String> allowed, boolean detects)
    implements Model<CodeModel.Config> {
  private static final String TEMPLATE = "code";

  /** The part of the entry that a patch can change. */
  public record Config(
      @JsonPropertyDescription("Entries or services that the code calls.") List<String> targets)
      implements WithoutBodies {
    public Config {
      targets = List.copyOf(targets);
    }
  }

  @Override
  public String summary() {
    return "Java code of a test.";
  }

  @Override
  public Class<Config> configType() {
    return Config.class;
  }

  @Override
  public void place(Placement<Config> placement) {
    placeWith(placement, List.of());
  }

  @Override
  public void place(Placement<Config> placement, Surroundings others) {
    placeWith(
        placement,
        placement.config().targets().stream()
            .map(
                target ->
                    Objects.requireNonNullElse(others.offer(target).paths(), List.<String>of()))
            .flatMap(List::stream)
            .distinct()
            .toList());
  }

  private void placeWith(Placement<Config> placement, List<String> paths) {
    String entry = placement.entry();
    List<String> targets = placement.config().targets();
    placement.template(
        TEMPLATE,
        HostSpec.cores(1),
        boot -> {
          SortedMap<String, Upstream> upstreams = new TreeMap<>();
          targets.forEach(target -> upstreams.put(target, Upstream.of(boot, target)));
          boot.start(entry, CodeProcess.spec(this, upstreams, paths));
        });
    placement.replicas(TEMPLATE);
  }

  @Override
  public List<Reference> references(Config config) {
    return config.targets().stream().map(Reference::to).toList();
  }

  @Override
  public Offer offer(String entry, Config config, Surroundings others) {
    return Offer.NOTHING;
  }

  @Override
  public List<Facility> unused(String entry, Config config, Surroundings others) {
    return Facility.allBut(Facility.WALL_CLOCK);
  }

  @Override
  public List<MetricInfo> metrics() {
    return Stream.concat(
            ClientMeter.DOCUMENTATION.stream(),
            counters.stream().map(own -> MetricInfo.counter(own, "Counted by Java code.", "load")))
        .toList();
  }
}
