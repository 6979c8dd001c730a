package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Threads;
import dev.cascade.random.Hash64;
import org.jspecify.annotations.Nullable;

/**
 * The JDK's sources of entropy. Its generators run as they are, so one with a seed keeps its
 * numbers.
 */
public final class ChanceHooks {
  private static final String DEVICE = "sun/security/provider/NativePRNG$RandomIO.";
  private static final String SEEDS = "sun/security/provider/SeedGenerator.";
  private static final long PLAIN = Hash64.of("Random");
  private static final long SECURE = Hash64.of("SecureRandom");
  private static final long SEED = UNSAFE.objectFieldOffset(Thread.class, "threadLocalRandomSeed");
  private static final long PROBE =
      UNSAFE.objectFieldOffset(Thread.class, "threadLocalRandomProbe");
  private static final long SECOND =
      UNSAFE.objectFieldOffset(Thread.class, "threadLocalRandomSecondarySeed");

  private ChanceHooks() {}

  @Hook(
      at = INSTEAD,
      of = {
        "java/util/Random.seedUniquifier",
        "jdk/internal/util/random/RandomSupport.initialSeed"
      })
  public static long seed() {
    return GuestJvm.current().draw(PLAIN);
  }

  private static long seedOf(GuestThread thread) {
    return Hash64.mix(Hash64.combine(thread.jvm().seed(), Threads.idOf(thread.thread())));
  }

  @Hook(at = INSTEAD, of = "java/util/concurrent/ThreadLocalRandom.localInit")
  public static void seedThread() {
    GuestThread guest = GuestThread.current();
    UNSAFE.putLong(guest.thread(), SEED, seedOf(guest));
    UNSAFE.putInt(guest.thread(), PROBE, (int) seedOf(guest) | Integer.MIN_VALUE);
  }

  @Hook(at = BEFORE, of = "java/util/concurrent/ThreadLocalRandom.nextSecondarySeed")
  public static void seedThreadAgain() {
    GuestThread guest = GuestThread.current();
    if (UNSAFE.getInt(guest.thread(), SECOND) == 0) {
      UNSAFE.putInt(guest.thread(), SECOND, (int) (seedOf(guest) >>> Integer.SIZE) | 1);
    }
  }

  @Hook(at = INSTEAD, of = SEEDS + "generateSeed")
  public static void fill(byte[] bytes) {
    long first = GuestJvm.current().draw(SECURE + bytes.length);
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) Hash64.mix(first + i);
    }
  }

  @Hook(at = INSTEAD, of = DEVICE + "implNextBytes")
  public static void read(Object device, byte[] bytes) {
    fill(bytes);
  }

  @Hook(at = INSTEAD, of = DEVICE + "implGenerateSeed")
  public static byte[] readSeed(@Nullable Object device, int length) {
    byte[] bytes = new byte[length];
    fill(bytes);
    return bytes;
  }

  /** It has the length of a SHA-1 digest. */
  @Hook(at = INSTEAD, of = SEEDS + "getSystemEntropy")
  public static byte[] systemEntropy() {
    return readSeed(null, 20);
  }

  /** A seed only adds to the device's entropy. */
  @Hook(at = INSTEAD, of = DEVICE + "implSetSeed")
  public static void addSeed() {}
}
