package dev.cascade.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.cascade.fault.Fault.Clock;
import dev.cascade.fault.Fault.Cpu;
import dev.cascade.fault.Fault.Crash;
import dev.cascade.fault.Fault.Cut;
import dev.cascade.fault.Fault.Heal;
import dev.cascade.fault.Fault.Latency;
import dev.cascade.fault.Fault.Loss;
import dev.cascade.fault.Fault.Partition;
import dev.cascade.node.Ratio;
import dev.cascade.node.Size;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Faults are values: they cross JVMs, and hold only what makes sense together. */
class FaultTest {
  private static final Target EDGE = Target.of("edge");
  private static final Target PRICING = Target.of("pricing");
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final JsonMapper mapper = JsonMapper.builder().addModule(new JavaTimeModule()).build();

  @Test
  void everyFaultHasANameInFiles() {
    List<Class<?>> named =
        Stream.of(Fault.class.getAnnotation(JsonSubTypes.class).value())
            .<Class<?>>map(JsonSubTypes.Type::value)
            .toList();
    List<Class<?>> records =
        Stream.of(Fault.class, DiskSpaceFault.class, ProgramFault.class)
            .flatMap(holder -> Stream.of(holder.getDeclaredClasses()))
            .filter(Class::isRecord)
            .filter(Fault.class::isAssignableFrom)
            .toList();

    assertThat(named).containsExactlyInAnyOrderElementsOf(records);
  }

  /** At least one of each fault; RecordRoundTripTest also writes and reads them as YAML. */
  static List<Fault> samples() {
    return List.of(
        new Crash(EDGE, SECOND),
        new Fault.Restart(EDGE.mode(Target.Mode.PERCENT, 30.0).zones("a")),
        new Fault.Pause(Target.of("edge-1/envoy"), null),
        new Fault.Resume(EDGE),
        new Partition(EDGE, PRICING, Direction.TO, Cut.REFUSE, SECOND),
        new Heal("cut"),
        new Heal(null),
        new Latency(EDGE, null, Direction.BOTH, SECOND, Duration.ZERO, null),
        new Loss(EDGE, null, Direction.FROM, Ratio.parse("5%"), null),
        new Fault.Duplicate(EDGE, null, Direction.BOTH, Ratio.parse("5%"), null),
        new Fault.Bandwidth(
            EDGE,
            null,
            Direction.BOTH,
            dev.cascade.node.Bandwidth.parse("1Mbit/s"),
            Fault.Narrowed.INTERFACE,
            null),
        new Fault.Errors(
            Target.of("cluster/pay"),
            EDGE,
            "/charge",
            Ratio.parse("5%"),
            503,
            null,
            null,
            Collections.emptyMap(),
            null),
        new Fault.Delay(Target.of("zone:a"), null, null, Ratio.parse("100%"), SECOND, SECOND, null),
        new Fault.Slow(EDGE, null, SECOND, null, SECOND),
        new Fault.Slow(EDGE, "/charge", null, 2.5, null),
        new Cpu(EDGE, 2.0, null, null),
        new Cpu(EDGE, null, Ratio.parse("12.5%"), null),
        new Clock(EDGE, ClockOffset.parse("-5s"), null),
        new Fault.Disk(EDGE, SECOND, null),
        new DiskSpaceFault.Fill(EDGE, null, Ratio.parse("100%"), SECOND),
        new DiskSpaceFault.Fill(EDGE, Size.parse("1Gi"), null, null),
        new DiskSpaceFault.Grow(EDGE, Size.parse("1Gi")),
        new DiskSpaceFault.Free(EDGE, Size.parse("1Gi")),
        new ProgramFault.Reset(EDGE, PRICING, ProgramFault.Moment.MID_REPLY, SECOND),
        new ProgramFault.Drop(EDGE, null, ProgramFault.Moment.IDLE, SECOND),
        new ProgramFault.Hold(EDGE, PRICING, ProgramFault.Moment.BEFORE_REPLY, SECOND, SECOND),
        new ProgramFault.Unavailable(EDGE, PRICING, SECOND),
        new ProgramFault.Outage(EDGE, SECOND),
        new ProgramFault.Dns(EDGE, ProgramFault.Answer.UNKNOWN, SECOND, null),
        new ProgramFault.Stall(EDGE, "com.acme.Shop.sell:42/put", SECOND, 2, SECOND));
  }

  @Test
  void everyFaultHasASample() {
    assertThat(samples())
        .extracting(Fault::action)
        .containsAll(
            Stream.of(Fault.class.getAnnotation(JsonSubTypes.class).value())
                .map(JsonSubTypes.Type::name)
                .toList());
  }

  @ParameterizedTest
  @MethodSource("samples")
  void everyFaultSurvivesJson(Fault fault) throws Exception {
    String json = mapper.writerFor(Fault.class).writeValueAsString(fault);

    assertThat(mapper.readValue(json, Fault.class)).isEqualTo(fault);
  }

  @Test
  void descriptionsNameAmountAndTarget() {
    assertThat(samples())
        .extracting(Fault::describe)
        .contains(
            "paused edge-1/envoy",
            "cut the links between edge and pricing",
            "lost 5 % of the messages of edge",
            "failed 5 % of the requests from edge to cluster/pay for /charge",
            "delayed the requests to all hosts in zone a by 1s",
            "made edge work 1s longer",
            "made edge work 2.5 times as long on /charge",
            "took 2 cores of edge",
            "took 12.5 % of the CPU of edge");
  }

  static Stream<Arguments> nonsense() {
    return Stream.of(
        row("cores or percent", () -> new Cpu(EDGE, null, null, null)),
        row("not both", () -> new Cpu(EDGE, 1.0, Ratio.parse("5%"), null)),
        row("extra or factor", () -> new Fault.Slow(EDGE, null, null, null, null)),
        row("not both", () -> new Fault.Slow(EDGE, null, SECOND, 2.0, null)),
        row("extra (0s)", () -> new Fault.Slow(EDGE, null, Duration.ZERO, null, null)),
        row("factor (1.0)", () -> new Fault.Slow(EDGE, null, null, 1.0, null)),
        row("cores (0.0)", () -> new Cpu(EDGE, 0.0, null, null)),
        row("duration (0s)", () -> new Crash(EDGE, Duration.ZERO)),
        row(
            "jitter (2s)",
            () -> new Latency(EDGE, null, Direction.BOTH, SECOND, SECOND.multipliedBy(2), null)),
        row(
            "latency (0s)",
            () -> new Latency(EDGE, null, Direction.BOTH, Duration.ZERO, Duration.ZERO, null)),
        row(
            "already names a zone",
            () -> new Target("zone:a", List.of("b"), Map.of(), null, Target.Mode.ALL, null)),
        row(
            "direction (to)",
            () ->
                new Fault.Bandwidth(
                    EDGE,
                    null,
                    Direction.TO,
                    dev.cascade.node.Bandwidth.parse("1Mbit/s"),
                    Fault.Narrowed.INTERFACE,
                    null)),
        row(
            "status (200)",
            () ->
                new Fault.Errors(
                    EDGE, null, null, Ratio.ZERO, 200, null, null, Collections.emptyMap(), null)));
  }

  private static Arguments row(String named, ThrowingCallable fault) {
    return Arguments.of(named, fault);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("nonsense")
  void nonsenseIsRefusedByName(String named, ThrowingCallable fault) {
    assertThatThrownBy(fault)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(named);
  }

  @Test
  void clockMayBeBehindOrAhead() {
    assertThat(ClockOffset.parse("-1m30s").value()).isEqualTo(Duration.ofSeconds(-90));
    assertThat(ClockOffset.parse("+2s").value()).isEqualTo(Duration.ofSeconds(2));
    assertThat(ClockOffset.parse("-1m30s")).hasToString("-1m30s");
  }
}
