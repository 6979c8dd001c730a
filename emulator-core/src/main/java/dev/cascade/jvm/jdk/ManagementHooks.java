package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.Costs;
import dev.cascade.jvm.process.Descriptors;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Launch;
import dev.cascade.jvm.process.Outside;
import java.lang.reflect.Array;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The beans of the runtime and the operating system. A program without costs sees no load. */
@Confines({
  "sun/management/VMManagementImpl",
  "com/sun/management/internal/OperatingSystemImpl",
  "com/sun/management/internal/DiagnosticCommandImpl"
})
public final class ManagementHooks {
  /** Its callers use the interface. */
  static final String VM = "sun/management/VMManagement.";

  private static final String SYSTEM = "com/sun/management/internal/OperatingSystemImpl.";
  private static final String COMMANDS = "com/sun/management/internal/DiagnosticCommandImpl.";
  private static final String OPTIONS = "com/sun/management/internal/HotSpotDiagnostic.";

  /** Options that describe the real layout of objects, which Unsafe shows too. */
  private static final List<String> LAYOUT_OPTIONS =
      List.of(
          "UseCompressedOops",
          "UseCompressedClassPointers",
          "UseCompactObjectHeaders",
          "ObjectAlignmentInBytes",
          "CompactStrings");

  private final long startMillis;

  /** Takes the host's wall clock at the start of the process. */
  public ManagementHooks(long clockNanos) {
    this.startMillis = TimeUnit.NANOSECONDS.toMillis(ClockHooks.START_NANOS + clockNanos);
  }

  @Hook(at = INSTEAD, of = VM + "getStartupTime")
  public static long startMillis() {
    return GuestJvm.current().part(ManagementHooks.class).startMillis;
  }

  @Hook(at = INSTEAD, of = "sun/management/VMManagementImpl.getUptime0")
  public static long uptimeMillis() {
    GuestThread.current().spin();
    GuestJvm jvm = GuestJvm.current();
    return TimeUnit.NANOSECONDS.toMillis(jvm.nowNanos() - jvm.startNanos());
  }

  @Hook(
      at = INSTEAD,
      of = {
        "sun/management/VMManagementImpl.getVmArguments0",
        "jdk/internal/misc/VM.getRuntimeArguments"
      })
  public static String[] options() {
    Launch launch = GuestJvm.current().launch();
    return Stream.concat(
            launch.opens().stream().map("--add-opens=%s=ALL-UNNAMED"::formatted),
            launch.properties().entrySet().stream()
                .map(one -> "-D" + one.getKey() + "=" + one.getValue()))
        .toArray(String[]::new);
  }

  @Hook(
      at = INSTEAD,
      of = {
        VM + "getLoadedClassCount",
        VM + "getTotalClassCount",
        VM + "getUnloadedClassCount",
        VM + "getTotalCompileTime",
        SYSTEM + "getFreeSwapSpaceSize0",
        SYSTEM + "getTotalSwapSpaceSize0"
      })
  public static long zero() {
    return 0;
  }

  @Hook(at = INSTEAD, of = SYSTEM + "getProcessCpuTime0")
  public static long cpuNanos() {
    Costs costs = GuestJvm.current().costs();
    return costs == null ? 0 : costs.cpuNanos();
  }

  @Hook(at = INSTEAD, of = SYSTEM + "getProcessCpuLoad")
  public static double processLoad() {
    Costs costs = GuestJvm.current().costs();
    return costs == null ? 0 : costs.load().ofProcess(costs.cpuNanos());
  }

  @Hook(at = INSTEAD, of = SYSTEM + "getCpuLoad")
  public static double hostLoad() {
    Costs costs = GuestJvm.current().costs();
    return costs == null ? 0 : costs.load().ofHost(costs.cpuNanos());
  }

  @Hook(at = INSTEAD, of = "sun/management/BaseOperatingSystemImpl.getSystemLoadAverage")
  public static double loadAverage() {
    return averages()[0];
  }

  private static double[] averages() {
    Costs costs = GuestJvm.current().costs();
    return costs == null ? new double[3] : costs.load().averages();
  }

  @Hook(at = INSTEAD, of = "jdk/internal/misc/Unsafe.getLoadAverage0")
  public static int loadAverages(Object unsafe, double[] loads, int count) {
    System.arraycopy(averages(), 0, loads, 0, count);
    return count;
  }

  /** HotSpot's default heap is a quarter of the memory. */
  @Hook(at = INSTEAD, of = SYSTEM + "getTotalMemorySize0")
  public static long memoryBytes() {
    return 4 * ProcessHooks.heapBytes();
  }

  @Hook(
      at = INSTEAD,
      of = {SYSTEM + "getFreeMemorySize0", SYSTEM + "getCommittedVirtualMemorySize0"})
  public static long halfOfMemory() {
    return memoryBytes() / 2;
  }

  @Hook(at = INSTEAD, of = SYSTEM + "getOpenFileDescriptorCount0")
  public static long descriptors() {
    return GuestJvm.current().descriptors().count();
  }

  @Hook(at = INSTEAD, of = SYSTEM + "getMaxFileDescriptorCount0")
  public static long descriptorLimit() {
    return Descriptors.OPEN_MAX;
  }

  @Hook(at = INSTEAD, of = "jdk/internal/platform/SystemMetrics.instance")
  public static @Nullable Object containerMetrics() {
    return null;
  }

  @Hook(
      at = INSTEAD,
      of = {VM + "getVerboseClass", VM + "getVerboseGC"})
  public static boolean isVerbose() {
    return false;
  }

  @Hook(
      at = INSTEAD,
      of = {
        "sun/management/ClassLoadingImpl.setVerboseClass",
        "sun/management/MemoryImpl.setVerboseGC",
        COMMANDS + "setNotificationEnabled"
      })
  public static void ignore() {}

  @Hook(
      at = INSTEAD,
      of = {
        OPTIONS + "getDiagnosticOptions",
        "jdk/management/jfr/internal/FlightRecorderMXBeanProvider.getPlatformComponentList"
      })
  public static List<Object> none() {
    return List.of();
  }

  @Hook(at = INSTEAD, of = COMMANDS + "getDiagnosticCommands")
  public static String[] commands() {
    return new String[0];
  }

  @Hook(at = INSTEAD, of = COMMANDS + "getDiagnosticCommandInfo")
  public static Object describeCommands() {
    return Array.newInstance(
        Internals.type("com/sun/management/internal/DiagnosticCommandInfo"), 0);
  }

  @Hook(at = INSTEAD, of = OPTIONS + "getVMOption")
  public static Object option(Object bean, String name) {
    if (LAYOUT_OPTIONS.contains(name)) {
      return Outside.get(() -> ((HotSpotDiagnosticMXBean) bean).getVMOption(name));
    }
    String value =
        switch (name) {
          case "MaxHeapSize", "InitialHeapSize", "MaxDirectMemorySize" ->
              Long.toString(ProcessHooks.heapBytes());
          case "UseSerialGC" -> "true";
          case "UseG1GC", "UseParallelGC", "UseZGC", "UseShenandoahGC" -> "false";
          default ->
              throw new IllegalArgumentException(
                  "VM option \"%s\" does not exist in an emulated JVM".formatted(name));
        };
    return new VMOption(name, value, false, VMOption.Origin.ERGONOMIC);
  }
}
