package dev.cascade.models.jvm;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.nio.charset.Charset;
import java.security.SecureRandom;
import java.security.Security;
import java.text.NumberFormat;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Exchanger;
import java.util.concurrent.Phaser;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.logging.Logger;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.IntStream;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.RuntimeMBeanException;
import javax.net.ssl.SSLContext;

/** Prints much of what differs between two starts of a real JVM. */
final class BroadProgram {
  private BroadProgram() {}

  public static void main(String[] arguments) throws Exception {
    Logger.getLogger("probe").warning("logged");
    System.getLogger("probe").log(System.Logger.Level.INFO, "{0}", 1234.5);
    print(
        new Date(),
        ZonedDateTime.now(ZoneId.systemDefault()),
        NumberFormat.getCurrencyInstance().format(1.5),
        Charset.defaultCharset(),
        ProcessHandle.current().info());
    TlsPair pair = new TlsPair();
    print(
        pair.send("TLSv1.3", "a"),
        pair.send("TLSv1.3", "b"),
        pair.send("TLSv1.2", "c"),
        pair.checksum(),
        SSLContext.getDefault(),
        Security.getProviders());
    beans();
    // Last, so that they show a draw or an id that only a first run has taken.
    chance();
    hashes();
    threads();
    print("done");
  }

  private static void print(Object... values) {
    System.out.println(Arrays.deepToString(values));
  }

  private static void chance() throws Exception {
    print(
        Math.random(),
        new Random().nextInt(),
        ThreadLocalRandom.current().nextInt(),
        UUID.randomUUID(),
        SecureRandom.getSeed(4),
        SecureRandom.getInstanceStrong().nextInt());
    for (String kind : Security.getAlgorithms("SecureRandom")) {
      SecureRandom random = SecureRandom.getInstance(kind);
      print(kind, random.nextInt(), random.generateSeed(4));
    }
    RandomGeneratorFactory.all().forEach(one -> print(one.name(), one.create().nextInt()));
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(Cipher.ENCRYPT_MODE, KeyGenerator.getInstance("AES").generateKey());
    print("cipher", cipher.doFinal());
  }

  private static void hashes() throws Exception {
    print(
        new Object(),
        Set.of("a", "b", "c", "d", "e"),
        Comparator.comparing(String::length),
        new HashSet<>(List.of(new Object(), new Object(), BroadProgram.class, TlsPair.class)),
        Object.class.getMethod("hashCode").invoke(new Object()));
    print(
        Proxy.newProxyInstance(
                BroadProgram.class.getClassLoader(),
                new Class<?>[] {Runnable.class},
                (proxy, method, arguments) -> null)
            .getClass());
    Class<?> unsafe = Class.forName("sun.misc.Unsafe");
    Field instance = unsafe.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    print(unsafe.getMethod("arrayIndexScale", Class.class).invoke(instance.get(null), int[].class));
  }

  private static void threads() throws Exception {
    Exchanger<Long> exchanger = new Exchanger<>();
    Phaser phaser = new Phaser(2);
    SynchronousQueue<Thread> queue = new SynchronousQueue<>();
    ConcurrencyProbes.go(
        () -> {
          exchanger.exchange(Thread.currentThread().threadId());
          phaser.arriveAndAwaitAdvance();
          queue.put(Thread.currentThread());
        });
    print(exchanger.exchange(0L), phaser.arriveAndAwaitAdvance(), queue.take(), System.nanoTime());
    print(
        IntStream.range(0, 8)
            .parallel()
            .mapToObj(
                i -> {
                  ConcurrencyProbes.nap(1);
                  return Thread.currentThread();
                })
            .toList());
    print(
        ThreadProbes.virtualThreads(),
        new Thread(() -> {}).threadId(),
        Thread.getAllStackTraces().keySet());
  }

  private static void beans() throws Exception {
    MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    for (ObjectName name : server.queryNames(null, null)) {
      for (MBeanAttributeInfo attribute : server.getMBeanInfo(name).getAttributes()) {
        try {
          print(name, attribute.getName(), server.getAttribute(name, attribute.getName()));
        } catch (RuntimeMBeanException unsupported) {
          print(name, attribute.getName(), unsupported.getCause());
        }
      }
    }
  }
}
