package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import java.lang.invoke.MethodHandle;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryManagerMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.List;
import javax.management.MalformedObjectNameException;
import javax.management.NotificationBroadcasterSupport;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/** The beans of memory: one pool that stays half full, and a collector that never runs. */
@Confines({"sun/management/MemoryImpl", "sun/management/MemoryPoolImpl"})
public final class MemoryBeanHooks {
  private static final String MEMORY = "sun/management/MemoryImpl.";
  private static final String POOL = "sun/management/MemoryPoolImpl.";

  /** Libraries know the names of HotSpot's serial collector. */
  private static final String POOL_NAME = "Tenured Gen";

  private static final String COLLECTOR_NAME = "MarkSweepCompact";

  private MemoryBeanHooks() {}

  /** The JDK's own has public native methods, which a call through the interface would reach. */
  private static final class IdleCollector extends NotificationBroadcasterSupport
      implements GarbageCollectorMXBean {
    @Override
    public String getName() {
      return COLLECTOR_NAME;
    }

    @Override
    public ObjectName getObjectName() {
      return nameOf(ManagementFactory.GARBAGE_COLLECTOR_MXBEAN_DOMAIN_TYPE, COLLECTOR_NAME);
    }

    @Override
    public boolean isValid() {
      return true;
    }

    @Override
    public String[] getMemoryPoolNames() {
      return new String[] {POOL_NAME};
    }

    @Override
    public long getCollectionCount() {
      return 0;
    }

    @Override
    public long getCollectionTime() {
      return 0;
    }

    @Override
    public @Nullable GcInfo getLastGcInfo() {
      return null;
    }
  }

  private record EmptyBufferPool(String name) implements BufferPoolMXBean {
    @Override
    public String getName() {
      return name;
    }

    @Override
    public ObjectName getObjectName() {
      return nameOf("java.nio:type=BufferPool", name);
    }

    @Override
    public long getCount() {
      return 0;
    }

    @Override
    public long getTotalCapacity() {
      return 0;
    }

    @Override
    public long getMemoryUsed() {
      return 0;
    }
  }

  private static ObjectName nameOf(String type, String name) {
    try {
      return new ObjectName(type + ",name=" + name);
    } catch (MalformedObjectNameException malformed) {
      throw new IllegalArgumentException(malformed);
    }
  }

  @Hook(at = INSTEAD, of = MEMORY + "getMemoryPools0")
  public static Object pools() {
    MethodHandle create =
        Internals.method(
            "sun/management/MemoryPoolImpl",
            "<init>",
            String.class,
            boolean.class,
            long.class,
            long.class);
    return new MemoryPoolMXBean[] {
      (MemoryPoolMXBean) Internals.call(create, POOL_NAME, true, 0L, 0L)
    };
  }

  @Hook(
      at = INSTEAD,
      of = {MEMORY + "getMemoryManagers0", POOL + "getMemoryManagers0"})
  public static Object collectors() {
    return new MemoryManagerMXBean[] {new IdleCollector()};
  }

  @Hook(at = INSTEAD, of = "sun/management/ManagementFactoryHelper.getBufferPoolMXBeans")
  public static List<Object> bufferPools() {
    return List.of(new EmptyBufferPool("direct"), new EmptyBufferPool("mapped"));
  }

  @Hook(
      at = INSTEAD,
      of = {POOL + "getUsage0", POOL + "getPeakUsage0", POOL + "getCollectionUsage0"})
  public static Object heapUsage() {
    long bytes = ProcessHooks.heapBytes();
    return new MemoryUsage(bytes, bytes - ProcessHooks.freeBytes(), bytes, bytes);
  }

  @Hook(at = INSTEAD, of = MEMORY + "getMemoryUsage0")
  public static Object usage(Object bean, boolean isHeap) {
    return isHeap ? heapUsage() : new MemoryUsage(0, 0, 0, -1);
  }

  @Hook(at = INSTEAD, of = MEMORY + "getObjectPendingFinalizationCount")
  public static int pendingFinalizers() {
    return 0;
  }

  @Hook(
      at = INSTEAD,
      of = {
        POOL + "setUsageThreshold0",
        POOL + "setCollectionThreshold0",
        POOL + "resetPeakUsage0",
        POOL + "setPoolUsageSensor",
        POOL + "setPoolCollectionSensor"
      })
  public static void ignore() {}
}
