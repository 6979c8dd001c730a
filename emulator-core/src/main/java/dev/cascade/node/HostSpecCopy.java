package dev.cascade.node;

import dev.cascade.node.HostSpec.CpuDiscipline;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/**
 * Builds a {@link HostSpec}. It has the methods that {@code RecordBuilder} generates, and is
 * written out because a generated class cannot keep the factory of an earlier release.
 */
@NullUnmarked // a component is null until it is set
public class HostSpecCopy {
  private int cores;
  private CpuDiscipline discipline;
  private double standingDemandCores;
  private double bandwidthBytesPerSecond;
  private DiskSpace diskSpace;

  private HostSpecCopy() {}

  public static HostSpec HostSpec(
      int cores,
      CpuDiscipline discipline,
      double standingDemandCores,
      double bandwidthBytesPerSecond,
      DiskSpace diskSpace) {
    return new HostSpec(cores, discipline, standingDemandCores, bandwidthBytesPerSecond, diskSpace);
  }

  public static HostSpec HostSpec(
      int cores,
      CpuDiscipline discipline,
      double standingDemandCores,
      double bandwidthBytesPerSecond) {
    return new HostSpec(cores, discipline, standingDemandCores, bandwidthBytesPerSecond);
  }

  public static HostSpecCopy builder() {
    return new HostSpecCopy();
  }

  public static HostSpecCopy of(HostSpec from) {
    return builder()
        .cores(from.cores())
        .discipline(from.discipline())
        .standingDemandCores(from.standingDemandCores())
        .bandwidthBytesPerSecond(from.bandwidthBytesPerSecond())
        .diskSpace(from.diskSpace());
  }

  /** Returns the components by their names. */
  public static Stream<Map.Entry<String, Object>> stream(HostSpec from) {
    return Stream.of(
        new SimpleImmutableEntry<>("cores", from.cores()),
        new SimpleImmutableEntry<>("discipline", from.discipline()),
        new SimpleImmutableEntry<>("standingDemandCores", from.standingDemandCores()),
        new SimpleImmutableEntry<>("bandwidthBytesPerSecond", from.bandwidthBytesPerSecond()),
        new SimpleImmutableEntry<>("diskSpace", from.diskSpace()));
  }

  public HostSpec build() {
    return new HostSpec(cores, discipline, standingDemandCores, bandwidthBytesPerSecond, diskSpace);
  }

  public int cores() {
    return cores;
  }

  public HostSpecCopy cores(int value) {
    cores = value;
    return this;
  }

  public CpuDiscipline discipline() {
    return discipline;
  }

  public HostSpecCopy discipline(CpuDiscipline value) {
    discipline = value;
    return this;
  }

  public double standingDemandCores() {
    return standingDemandCores;
  }

  public HostSpecCopy standingDemandCores(double value) {
    standingDemandCores = value;
    return this;
  }

  public double bandwidthBytesPerSecond() {
    return bandwidthBytesPerSecond;
  }

  public HostSpecCopy bandwidthBytesPerSecond(double value) {
    bandwidthBytesPerSecond = value;
    return this;
  }

  public DiskSpace diskSpace() {
    return diskSpace;
  }

  public HostSpecCopy diskSpace(DiskSpace value) {
    diskSpace = value;
    return this;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof HostSpecCopy that
        && cores == that.cores
        && discipline == that.discipline
        && standingDemandCores == that.standingDemandCores
        && bandwidthBytesPerSecond == that.bandwidthBytesPerSecond
        && Objects.equals(diskSpace, that.diskSpace);
  }

  @Override
  public int hashCode() {
    return Objects.hash(cores, discipline, standingDemandCores, bandwidthBytesPerSecond, diskSpace);
  }

  @Override
  public String toString() {
    return "HostSpecCopy[cores=%s, discipline=%s, standingDemandCores=%s, bandwidthBytesPerSecond=%s, diskSpace=%s]"
        .formatted(cores, discipline, standingDemandCores, bandwidthBytesPerSecond, diskSpace);
  }
}
