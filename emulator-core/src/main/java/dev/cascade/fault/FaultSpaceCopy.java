package dev.cascade.fault;

import java.time.Duration;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/** Builds a {@link FaultSpace}. It is written out for the same reason as {@link TargetCopy}. */
@NullUnmarked // a component is null until it is set
public class FaultSpaceCopy {
  private List<FaultKind> kinds;
  private Integer atOnce;
  private int perRun;
  private Duration progressWithin;
  private boolean progress;
  private boolean draw;
  private Duration operationsWithin;

  private FaultSpaceCopy() {}

  public static FaultSpace FaultSpace(
      List<FaultKind> kinds,
      Integer atOnce,
      int perRun,
      Duration progressWithin,
      boolean progress,
      boolean draw) {
    return new FaultSpace(kinds, atOnce, perRun, progressWithin, progress, draw);
  }

  public static FaultSpaceCopy builder() {
    return new FaultSpaceCopy();
  }

  public static FaultSpaceCopy of(FaultSpace from) {
    return builder()
        .kinds(from.kinds())
        .atOnce(from.atOnce())
        .perRun(from.perRun())
        .progressWithin(from.progressWithin())
        .progress(from.progress())
        .draw(from.draw())
        .operationsWithin(from.operationsWithin());
  }

  /** Returns the components by their names. */
  public static Stream<Map.Entry<String, Object>> stream(FaultSpace from) {
    return Stream.of(
        new SimpleImmutableEntry<>("kinds", from.kinds()),
        new SimpleImmutableEntry<>("atOnce", from.atOnce()),
        new SimpleImmutableEntry<>("perRun", from.perRun()),
        new SimpleImmutableEntry<>("progressWithin", from.progressWithin()),
        new SimpleImmutableEntry<>("progress", from.progress()),
        new SimpleImmutableEntry<>("draw", from.draw()),
        new SimpleImmutableEntry<>("operationsWithin", from.operationsWithin()));
  }

  public FaultSpace build() {
    return new FaultSpace(kinds, atOnce, perRun, progressWithin, progress, draw, operationsWithin);
  }

  public List<FaultKind> kinds() {
    return kinds;
  }

  public FaultSpaceCopy kinds(List<FaultKind> other) {
    kinds = other;
    return this;
  }

  public Integer atOnce() {
    return atOnce;
  }

  public FaultSpaceCopy atOnce(Integer other) {
    atOnce = other;
    return this;
  }

  public int perRun() {
    return perRun;
  }

  public FaultSpaceCopy perRun(int other) {
    perRun = other;
    return this;
  }

  public Duration progressWithin() {
    return progressWithin;
  }

  public FaultSpaceCopy progressWithin(Duration other) {
    progressWithin = other;
    return this;
  }

  public boolean progress() {
    return progress;
  }

  public FaultSpaceCopy progress(boolean other) {
    progress = other;
    return this;
  }

  public boolean draw() {
    return draw;
  }

  public FaultSpaceCopy draw(boolean other) {
    draw = other;
    return this;
  }

  public Duration operationsWithin() {
    return operationsWithin;
  }

  public FaultSpaceCopy operationsWithin(Duration other) {
    operationsWithin = other;
    return this;
  }

  private List<Object> values() {
    return Arrays.asList(kinds, atOnce, perRun, progressWithin, progress, draw, operationsWithin);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof FaultSpaceCopy that && values().equals(that.values());
  }

  @Override
  public int hashCode() {
    return values().hashCode();
  }

  @Override
  public String toString() {
    return "FaultSpaceCopy" + values();
  }
}
