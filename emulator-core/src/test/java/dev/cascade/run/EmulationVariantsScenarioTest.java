package dev.cascade.run;

import static dev.cascade.scenario.patch.ScenarioPatch.EMPTY;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.node.Env;
import dev.cascade.node.HostSpec;
import dev.cascade.node.Model;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.ScenarioCopy;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Variants of an emulation: what they run, here and in another JVM, and what they keep alive. */
class EmulationVariantsScenarioTest {
  private static final ScenarioFile FILE =
      Stage.file(
          """
          method: [{name: cut, at: 2s, action: crash, target: b}]
          thresholds: {calls_total: ['count>10']}
          mitigations: [{name: later, set: {method.cut.at: 3s}}]
          """);

  private static ScenarioBuilder built(int replicas) {
    return Scenario.named("built")
        .duration(ofSeconds(3))
        .entry("a", new Chatter(), new Chatter.Config("b"), replicas)
        .entry("b", new Chatter(), new Chatter.Config("a"), 1);
  }

  /** Builds the emulation again from the bytes that a worker gets. */
  private static Emulation elsewhere(Emulation here) {
    return new EmulationFactory(Stage.CATALOG).emulation(RunTask.read(here.task().write()));
  }

  private static String trace(Emulation emulation) {
    return String.valueOf(emulation.run().recording().traceHash());
  }

  /** Hands each process's Env, a part of the engine, to the test. Its settings are no record. */
  private record Spy(Consumer<Object> booted) implements Model<Runnable> {
    @Override
    public String name() {
      return "spy";
    }

    @Override
    public String summary() {
      return "Does nothing.";
    }

    @Override
    public Class<Runnable> configType() {
      return Runnable.class;
    }

    @Override
    public void place(Placement<Runnable> placement) {
      placement.template(
          "host",
          HostSpec.cores(1),
          boot -> boot.start("main", ProcessSpec.<String>of(this::process)));
      placement.replicas("host");
    }

    private Behavior<String> process(Env<String> env) {
      booted.accept(env);
      return Behaviors.receiveMessage(
          message -> {
            env.event(message); // keeps the Env for as long as the process lives
            return Behaviors.same();
          });
    }
  }

  private static Emulation spied(Consumer<Object> booted) {
    Runnable settings = () -> {};
    return Emulation.of(
        Scenario.named("spied").duration(ofSeconds(2)).entry("a", new Spy(booted), settings, 1));
  }

  private static long alive(List<? extends Reference<?>> references) {
    System.gc(); // a full collection, which returns when weak references are cleared
    return references.stream().filter(reference -> reference.get() != null).count();
  }

  @Test
  void patchedEmulationKeepsSeedMitigationsAndOptions() {
    RunOptions options = RunOptions.DEFAULT.shards(2);
    Emulation emulation = Emulation.of(FILE, List.of("later"), 7).options(options);

    Emulation patched = emulation.with(EMPTY.set("duration", "5s"));

    assertThat(patched.isStarted()).isFalse();
    assertThat(patched.scenario().timing().seed()).isEqualTo(7);
    assertThat(patched.scenario().timing().duration()).isEqualTo(ofSeconds(5));
    assertThat(patched.scenario().method()).isEqualTo(emulation.scenario().method());
    assertThat(patched.scenario().active()).containsExactly("later");
    assertThat(patched.task().options()).isEqualTo(options);
    assertThat(elsewhere(patched).scenario().hash()).isEqualTo(patched.scenario().hash());
    assertThat(emulation.with(EMPTY.set("seed", 3)).scenario().timing().seed()).isEqualTo(3);
  }

  @Test
  void scenarioTakenFromAFileIsPatchedWithItsMitigation() {
    Emulation emulation = Emulation.of(FILE.scenario("later").seed(7));

    Emulation patched = emulation.with(EMPTY.set("duration", "5s")).withSeed(8);

    assertThat(patched.scenario().active()).containsExactly("later");
    assertThat(elsewhere(patched).scenario().hash())
        .isEqualTo(FILE.patched(EMPTY.set("duration", "5s")).scenario("later").seed(8).hash());
    assertThatThrownBy(() -> emulation.withMitigation("later"))
        .hasMessageContaining("was taken from its file with the mitigations (later)");
  }

  @Test
  void mitigationsBuiltInJavaRunHereAndElsewhere() {
    String step = "{name: cut, at: 1s, action: crash, target: b}";
    Emulation emulation =
        Emulation.of(
                built(2)
                    .mitigation("more", EMPTY.set("topology.a.replicas", 3))
                    .mitigation("cut", EMPTY.add("method", step)))
            .withSeed(5);
    String withThree = trace(Emulation.of(built(3).seed(5)));

    assertThat(trace(emulation.withMitigation("more"))).isEqualTo(withThree);
    assertThat(trace(elsewhere(emulation.withMitigation("more")))).isEqualTo(withThree);
    assertThat(trace(elsewhere(Emulation.of(emulation.file(), List.of("more"), 5))))
        .isEqualTo(withThree);
    assertThat(trace(elsewhere(emulation.withMitigation("more").withMitigation("cut"))))
        .isEqualTo(trace(Emulation.of(built(3).seed(5)).with(EMPTY.add("method", step))))
        .isNotEqualTo(withThree);
  }

  @Test
  void builderRejectsAMitigationWithABadPath() {
    assertThatThrownBy(() -> Emulation.of(built(2).mitigation("m", EMPTY.remove("topology.c"))))
        .isInstanceOf(ScenarioException.class)
        .hasMessageStartingWith("mitigation m: The path (topology.c) cannot be resolved");
  }

  @Test
  void scenarioChangedInJavaReachesOtherJvmsAsChanged() {
    Scenario read = FILE.scenario();
    for (Scenario changed :
        List.of(
            read.staged(read.topology(), ofSeconds(4), List.of(), read.method()),
            ScenarioCopy.of(read).method(List.of()).build(),
            ScenarioCopy.of(FILE.scenario("later")).method(List.of()).build(),
            ScenarioCopy.of(built(2).build(Stage.CATALOG)).merged("").build())) {
      assertThat(elsewhere(Emulation.of(changed)).scenario().thresholds())
          .isEqualTo(changed.thresholds());
      assertThat(elsewhere(Emulation.of(changed)).scenario().hash())
          .isEqualTo(changed.hash())
          .isNotEqualTo(read.hash());
    }
  }

  @Test
  void scenarioThatYamlCannotExpressRunsButIsNotPatched() {
    Emulation emulation = spied(boot -> {});

    assertThat(Emulation.of(emulation.file(), List.of(), 4).run().end().ending())
        .isEqualTo(Ending.COMPLETED);
    assertThatThrownBy(() -> emulation.with(EMPTY.set("duration", "5s")))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("cannot be patched");
  }

  @Test
  void keepsOnlyVariantsThatAreRunning() {
    List<WeakReference<Emulation>> variants = new ArrayList<>();
    Emulation emulation = spied(boot -> {});
    List<Consumer<Emulation>> fates =
        List.of(variant -> {}, Emulation::run, variant -> variant.start().close());
    for (int seed = 0; seed < 30; seed++) {
      derive(emulation, fates.get(seed % fates.size()), variants);
    }
    assertThat(alive(variants)).isZero();

    derive(emulation, Emulation::start, variants);
    assertThat(alive(variants)).as("one that must be closed").isOne();

    emulation.close();
    assertThat(alive(variants)).isZero();
    Reference.reachabilityFence(emulation);
  }

  private static void derive(
      Emulation from, Consumer<Emulation> fate, List<WeakReference<Emulation>> variants) {
    Emulation variant = from.withSeed(1).withSeed(variants.size());
    fate.accept(variant);
    variants.add(new WeakReference<>(variant));
  }

  @Test
  void finishedEmulationDropsItsEngine() {
    List<WeakReference<Object>> parts = new ArrayList<>();
    Emulation emulation = spied(env -> parts.add(new WeakReference<>(env)));
    emulation.start().advanceTo(ofSeconds(1));
    assertThat(alive(parts)).isOne();

    emulation.runToEnd();

    assertThat(alive(parts)).isZero();
    assertThat(emulation.isOver()).isTrue();
  }

  @Test
  void finishedEmulationStillAnswers() {
    Emulation emulation = Emulation.of(FILE, List.of(), 1).with(EMPTY.set("duration", "4s"));
    double pings = emulation.start().advanceTo(ofSeconds(4)).counter("boots_total{on=\"a-1\"}");

    RunResult result = emulation.runToEnd();

    assertThat(emulation.advanceTo("cut").advanceToTick().now()).isEqualTo(ofSeconds(4));
    assertThat(emulation.counter("boots_total{on=\"a-1\"}")).isEqualTo(pings).isPositive();
    assertThat(emulation.giveUp()).isSameAs(result);
    assertThatThrownBy(emulation::start).hasMessageContaining("started already");
  }
}
