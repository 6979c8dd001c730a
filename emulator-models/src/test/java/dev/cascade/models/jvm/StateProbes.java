package dev.cascade.models.jvm;

import java.beans.Introspector;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.PrintStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyStore;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.ListResourceBundle;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import javax.crypto.spec.SecretKeySpec;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.net.ssl.SSLContext;
import javax.xml.parsers.DocumentBuilderFactory;

/** Most of these read and then change static state of the JDK, so a real run needs its own JVM. */
final class StateProbes {
  private StateProbes() {}

  @Gives("[UTC, 1.5, Asia/Tokyo, 1,5]")
  public static Object timeZoneAndLocale() {
    ZoneId zone = ZoneId.systemDefault();
    String number = "%.1f".formatted(1.5);
    TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
    Locale.setDefault(Locale.GERMANY);
    return List.of(zone, number, ZoneId.systemDefault(), "%.1f".formatted(1.5));
  }

  @Gives("[null, null, 1, true]")
  public static Object securityProviders() {
    String before = Security.getProperty("probe");
    Security.setProperty("probe", "set");
    return Arrays.asList(
        before,
        Security.getProvider("SUN").put("probe", "set"),
        Security.insertProviderAt(new Provider("Probe", "1", "") {}, 1),
        Security.getProviders().length > 5);
  }

  /** The store holds the count as an integer of DER: 02 02 30 39. */
  @Gives("true")
  public static Object propertyThatIsReadOnce() throws Exception {
    System.setProperty("jdk.jceks.iterationCount", "12345");
    char[] password = {'a'};
    KeyStore store = KeyStore.getInstance("JCEKS");
    store.load(null, null);
    store.setKeyEntry("key", new SecretKeySpec(new byte[16], "AES"), password, null);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    store.store(bytes, password);
    return HexFormat.of().formatHex(bytes.toByteArray()).contains("02023039");
  }

  @Gives("fr_FR")
  public static Object localeOfAConstant() {
    Locale.setDefault(Locale.FRANCE);
    return DateTimeFormatter.ISO_DATE.getLocale();
  }

  @Gives("[86400, 7, [TLSv1.2]]")
  public static Object defaultTlsContext() throws Exception {
    System.setProperty("jdk.tls.client.protocols", "TLSv1.2");
    int before = SSLContext.getDefault().getClientSessionContext().getSessionTimeout();
    SSLContext.getDefault().getClientSessionContext().setSessionTimeout(7);
    return List.of(
        before,
        SSLContext.getDefault().getClientSessionContext().getSessionTimeout(),
        List.of(SSLContext.getDefault().getDefaultSSLParameters().getProtocols()));
  }

  @Gives("[TLSv1.3 hello, TLSv1.2 hello]")
  public static Object tlsHandshakes() throws Exception {
    TlsPair pair = new TlsPair();
    return List.of(pair.send("TLSv1.3", "hello"), pair.send("TLSv1.2", "hello"));
  }

  @Gives("[TLSv1.2]")
  public static Object disabledTlsAlgorithms() throws Exception {
    Security.setProperty("jdk.tls.disabledAlgorithms", "SSLv3, TLSv1, TLSv1.1, TLSv1.3");
    return List.of(SSLContext.getDefault().getDefaultSSLParameters().getProtocols());
  }

  @Gives("true")
  public static Object seededSecureRandom() throws Exception {
    SecureRandom one = SecureRandom.getInstance("SHA1PRNG");
    SecureRandom other = SecureRandom.getInstance("SHA1PRNG");
    one.setSeed(7);
    other.setSeed(7);
    return one.nextLong() == other.nextLong();
  }

  @Gives("INFO a;WARNING b;NOTE c;")
  public static Object logging() {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
    System.setProperty("java.util.logging.SimpleFormatter.format", "%4$s %5$s;");
    Logger.getGlobal().log(Level.parse("INFO"), "a");
    System.getLogger("probe").log(System.Logger.Level.WARNING, "b");
    Level own = new Level("NOTE", 850) {};
    Logger.getLogger("probe")
        .log(own, Level.parse("NOTE").getClass() == own.getClass() ? "c" : "foreign");
    Logger.getLogger("").setLevel(Level.OFF);
    return printed.toString(StandardCharsets.UTF_8);
  }

  public static final class OwnManager extends LogManager {}

  @Gives("OwnManager")
  public static Object ownLogManager() {
    System.setProperty("java.util.logging.manager", OwnManager.class.getName());
    return LogManager.getLogManager().getClass().getSimpleName();
  }

  public interface LampMXBean {
    int getWatts();
  }

  @Gives("[60, true, true, true]")
  public static Object beanServer() throws Exception {
    MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    ObjectName name = new ObjectName("probe:type=Lamp");
    server.registerMBean((LampMXBean) () -> 60, name);
    ProcessHandle self = ProcessHandle.current();
    return List.of(
        server.getAttribute(name, "Watts"),
        server.getAttribute(new ObjectName("java.lang:type=Runtime"), "Pid").equals(self.pid()),
        self.isAlive(),
        ProcessHandle.of(self.pid()).isPresent());
  }

  @Gives("[BLOCKED, main, 1, 1, null]")
  public static Object threadDump() {
    ThreadMXBean bean = ManagementFactory.getThreadMXBean();
    long before = bean.getTotalStartedThreadCount();
    StringBuffer lock = new StringBuffer();
    synchronized (lock) {
      Thread other = ConcurrencyProbes.go(() -> lock.append(1));
      ConcurrencyProbes.nap(200);
      ThreadInfo info = bean.getThreadInfo(other.threadId());
      return Arrays.asList(
          info.getThreadState(),
          info.getLockOwnerName(),
          bean.dumpAllThreads(true, true)[0].getLockedMonitors().length,
          bean.getTotalStartedThreadCount() - before,
          bean.findDeadlockedThreads());
    }
  }

  @Gives("[ForkJoinPool-1-worker-1, pool-1-thread-1, Thread-0, system, 5]")
  public static Object poolNumbers() throws Exception {
    System.setProperty("java.util.concurrent.ForkJoinPool.common.parallelism", "5");
    Supplier<String> name = () -> Thread.currentThread().getName();
    return List.of(
        CompletableFuture.supplyAsync(name, new ForkJoinPool(1)).get(),
        CompletableFuture.supplyAsync(name, Executors.newCachedThreadPool()).get(),
        new Thread(() -> {}).getName(),
        Thread.currentThread().getThreadGroup().getParent().getName(),
        ForkJoinPool.getCommonPoolParallelism());
  }

  public static final class Texts extends ListResourceBundle {
    private int reads;

    @Override
    protected Object[][] getContents() {
      return new Object[0][];
    }
  }

  @Gives("[0, null, null, 0]")
  public static Object registries() throws Exception {
    List<Object> before =
        Arrays.asList(
            DriverManager.getLoginTimeout(),
            ObjectInputFilter.Config.getSerialFilter(),
            Introspector.getBeanInfo(Date.class).getBeanDescriptor().getValue("probe"),
            ((Texts) ResourceBundle.getBundle(Texts.class.getName())).reads++);
    DriverManager.setLoginTimeout(3);
    ObjectInputFilter.Config.setSerialFilter(ObjectInputFilter.Config.createFilter("!*"));
    Introspector.getBeanInfo(Date.class).getBeanDescriptor().setValue("probe", 1);
    return before;
  }

  @Gives("text")
  public static Object parsesXml() throws Exception {
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream("<a>text</a>".getBytes(StandardCharsets.UTF_8)))
        .getDocumentElement()
        .getTextContent();
  }

  @Gives("[true, true, true, true, true]")
  public static Object callsNativeMethodsIndirectly() throws Throwable {
    MethodHandles.Lookup lookup = MethodHandles.publicLookup();
    long start = System.nanoTime();
    Thread.class.getMethod("sleep", long.class).invoke(null, 50);
    lookup.unreflect(Thread.class.getMethod("sleep", long.class)).invokeExact(50L);
    long reflected = (Long) System.class.getMethod("nanoTime").invoke(null);
    long handled =
        (long)
            lookup
                .findStatic(System.class, "nanoTime", MethodType.methodType(long.class))
                .invokeExact();
    Object lock = new Object();
    synchronized (lock) {
      Object.class.getMethod("notifyAll").invoke(lock);
      lookup.findVirtual(Object.class, "notify", MethodType.methodType(void.class)).invoke(lock);
    }
    return List.of(
        reflected - start >= 100_000_000,
        reflected <= handled,
        handled <= System.nanoTime(),
        Thread.currentThread().equals(Thread.class.getMethod("currentThread").invoke(null)),
        Runtime.getRuntime().maxMemory()
            == (long)
                lookup
                    .bind(Runtime.getRuntime(), "maxMemory", MethodType.methodType(long.class))
                    .invoke());
  }

  @Gives("3")
  public static Object writesAFileAsynchronously() throws Exception {
    try (AsynchronousFileChannel file =
        AsynchronousFileChannel.open(
            Files.createTempFile("probe", ""),
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      return file.write(ByteBuffer.allocate(3), 0).get();
    }
  }

  @Gives("0")
  public static Object fileTimeFollowsTheClock() throws Exception {
    Path file = Files.createTempFile("probe", "");
    file.toFile().deleteOnExit();
    return Duration.between(Files.getLastModifiedTime(file).toInstant(), Instant.now()).toHours();
  }

  static final class Template {
    static int count;

    private Template() {}

    static int next() {
      return ++count;
    }
  }

  /** The new name has the same length, so the file stays valid. */
  @Gives("1")
  public static Object definesAGeneratedClass() throws Exception {
    try (InputStream in = StateProbes.class.getResourceAsStream("StateProbes$Template.class")) {
      String file =
          new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
              .replace("Template", "Produced");
      return MethodHandles.lookup()
          .defineClass(file.getBytes(StandardCharsets.ISO_8859_1))
          .getDeclaredMethod("next")
          .invoke(null);
    }
  }
}
