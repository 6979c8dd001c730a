package dev.cascade.node;

import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The hardware of a host.
 *
 * @param cores cores that all its processes share
 * @param discipline how the processes share the cores
 * @param standingDemandCores constant background CPU demand, in cores, of programs that send no
 *     messages
 * @param bandwidthBytesPerSecond outgoing bandwidth of the network interface; infinite if unlimited
 * @param diskSpace the size and initial use of its disk; null if it never fills up
 */
@RecordBuilder
public record HostSpec(
    int cores,
    CpuDiscipline discipline,
    double standingDemandCores,
    double bandwidthBytesPerSecond,
    @Nullable DiskSpace diskSpace) {

  /** How runnable threads share cores. */
  public enum CpuDiscipline {
    /** All at once, each at {@code min(1, cores / (threads + standing demand))} of a core. */
    PROCESSOR_SHARING,
    /** One after the other, each on a core of its own until its message is done. */
    FIRST_COME_FIRST_SERVED
  }

  public HostSpec {
    if (cores < 1) {
      throw new IllegalArgumentException("A host needs at least one core, not " + cores + ".");
    }
    if (!(standingDemandCores >= 0)) {
      throw new IllegalArgumentException(
          "The standing demand (" + standingDemandCores + " cores) cannot be negative.");
    }
    if (!(bandwidthBytesPerSecond > 0)) {
      throw new IllegalArgumentException(
          "The bandwidth (" + bandwidthBytesPerSecond + " B/s) must be positive.");
    }
  }

  /** A host whose disk never fills up. */
  public HostSpec(
      int cores,
      CpuDiscipline discipline,
      double standingDemandCores,
      double bandwidthBytesPerSecond) {
    this(cores, discipline, standingDemandCores, bandwidthBytesPerSecond, null);
  }

  /** A host with this many cores, processor sharing, no background load and unlimited bandwidth. */
  public static HostSpec cores(int cores) {
    return new HostSpec(cores, CpuDiscipline.PROCESSOR_SHARING, 0, Double.POSITIVE_INFINITY);
  }

  /** Returns a copy with another discipline. */
  public HostSpec discipline(CpuDiscipline newDiscipline) {
    return HostSpecCopy.of(this).discipline(newDiscipline).build();
  }

  /** Returns a copy with a standing demand. */
  public HostSpec standingDemand(double newCores) {
    return HostSpecCopy.of(this).standingDemandCores(newCores).build();
  }

  /** Returns a copy with this disk; null for one that never fills up. */
  public HostSpec diskSpace(@Nullable DiskSpace newSpace) {
    return HostSpecCopy.of(this).diskSpace(newSpace).build();
  }

  /** Returns a copy with a slower network interface. */
  public HostSpec bandwidth(double bytesPerSecond) {
    return HostSpecCopy.of(this).bandwidthBytesPerSecond(bytesPerSecond).build();
  }
}
