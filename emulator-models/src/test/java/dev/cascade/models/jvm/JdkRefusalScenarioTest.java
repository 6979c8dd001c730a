package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.tools.attach.spi.AttachProvider;
import java.awt.Toolkit;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamConstants;
import java.lang.foreign.Linker;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.rmi.server.ObjID;
import java.security.Security;
import java.util.Calendar;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.prefs.Preferences;
import javax.management.ObjectName;
import javax.naming.InitialContext;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Recording;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A feature of the JDK that a process cannot have fails the run with the program's line. */
@OnLinux
class JdkRefusalScenarioTest {
  static final class Uses {
    private Uses() {}

    public static Object childProcess() {
      try {
        return new ProcessBuilder("no-such-program").start();
      } catch (Throwable swallowed) {
        return "caught";
      }
    }

    public static void heapDump() throws IOException {
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).dumpHeap("", true);
    }

    public static Object diagnosticCommand() throws Exception {
      return ManagementFactory.getPlatformMBeanServer()
          .invoke(
              new ObjectName("com.sun.management:type=DiagnosticCommand"), "vmUptime", null, null);
    }

    public static Object preferences() {
      return Preferences.userNodeForPackage(Uses.class);
    }

    public static Object recording() {
      return FlightRecorder.isAvailable() ? "available" : new Recording();
    }

    public static Object attach() {
      return AttachProvider.providers();
    }

    public static Object toolkit() {
      return Toolkit.getDefaultToolkit();
    }

    public static Object remoteObject() {
      return new ObjID();
    }

    /** Reads the start of a serialized stub. */
    public static Object remoteReference() throws Exception {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      ObjectOutputStream out = new ObjectOutputStream(bytes);
      bytes.write(ObjectStreamConstants.TC_OBJECT);
      out.writeObject(ObjectStreamClass.lookup(Class.forName("sun.rmi.server.UnicastRef")));
      return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    }

    @SuppressWarnings("BanJNDI") // the name is fixed, and its server is the emulated host
    public static Object nameServer() throws Exception {
      return new InitialContext().lookup("dns://app-1/app-1");
    }

    public static void property() {
      Security.setProperty("crypto.policy", Security.getProperty("crypto.policy")); // no change
      System.setProperty("java.locale.providers", "CLDR");
    }

    public static void securityProperty() {
      Security.setProperty("jdk.security.caDistrustPolicies", "none");
    }

    public static void propertiesInBulk() {
      new Properties().putAll(Map.of("jaxp.debug", "1")); // not the system's
      System.getProperties().putAll(Map.of("jmx.serial.form", "1.0"));
    }

    public static Object inherited() {
      return System.getProperty("user.mailcap");
    }

    @SuppressWarnings("deprecation")
    public static void unlistedField() {
      java.rmi.server.LogStream.setDefaultStream(System.err);
    }

    /** Plants a leak: the second process finds the first one's thread in a table of the JDK. */
    @SuppressWarnings("unchecked") // the table is a map
    public static void foreignThread() throws Exception {
      Field table = Calendar.class.getDeclaredField("cachedLocaleData");
      table.setAccessible(true);
      Map<Object, Object> shared = (Map<Object, Object>) table.get(null);
      if (shared.remove("probe") instanceof Thread other) {
        other.interrupt();
      }
      shared.put("probe", Thread.currentThread());
      Thread.sleep(10_000);
    }

    @SuppressWarnings("restricted")
    public static Object library() {
      try {
        System.loadLibrary("probe");
        return "loaded";
      } catch (UnsatisfiedLinkError missing) {
        return missing.getMessage();
      }
    }

    public static Object linker() {
      try {
        return Linker.nativeLinker();
      } catch (UnsupportedOperationException thrown) {
        return thrown;
      }
    }
  }

  private static void assertRefused(String probe, String reason) {
    assertThat(Probes.failureOf(Uses.class, probe))
        .containsIgnoringWhitespaces(reason)
        .containsPattern(probe + "\\(JdkRefusalScenarioTest.java:\\d+");
  }

  @ParameterizedTest
  @CsvSource({
    "childProcess, starts a process (no-such-program) in dev.cascade.models.jvm.JdkRefusalScenarioTest",
    "heapDump, a heap dump",
    "diagnosticCommand, a diagnostic command",
    "preferences, java.util.prefs",
    "recording, the Flight Recorder",
    "attach, the Attach API",
    "toolkit, AWT",
    "remoteObject, RMI",
    "nameServer, DNS client",
    "property, (java.locale.providers)",
    "securityProperty, (jdk.security.caDistrustPolicies)",
    "propertiesInBulk, (jmx.serial.form)",
    "unlistedField, (java.rmi.server.LogStream.defaultStream)"
  })
  void refusesWithTheLine(String probe, String reason) {
    assertRefused(probe, reason);
  }

  /** With this property RMI asks no real resolver, should the refusal come too late. */
  @Test
  void refusesAStubBeforeRmiLooksUpItsHost() {
    System.setProperty("java.rmi.server.hostname", "127.0.0.1");
    try {
      assertRefused("remoteReference", "RMI");
    } finally {
      System.clearProperty("java.rmi.server.hostname");
    }
  }

  private static String failureOf(JvmProgram program) {
    return Objects.requireNonNull(Probes.run(program).end().failure(), "The run passed.").message();
  }

  @Test
  void refusesAPropertyOfTheCommandLine() {
    assertThat(
            failureOf(
                Probes.program("app", 1, Uses.class, "library")
                    .property("java.system.class.loader", "Own")))
        .contains("(java.system.class.loader)");
  }

  @Test
  void refusesAnotherWorkingFolder() {
    assertThat(
            failureOf(Probes.program("app", 1, Uses.class, "library").property("user.dir", "/tmp")))
        .contains("(user.dir)");
  }

  @Test
  void inheritsAPropertyOfTheWholeJvm() {
    System.setProperty("user.mailcap", "probe");
    try {
      Probes.assertGives(Uses.class, "inherited", "probe");
    } finally {
      System.clearProperty("user.mailcap");
    }
  }

  @Test
  void acceptsThePropertiesOfCommonServers() {
    JvmProgram program = Probes.program("app", 1, Uses.class, "library");
    for (String setting :
        """
        java.awt.headless=true java.security.egd=file:/dev/./urandom sun.net.inetaddr.ttl=5
        http.auth.preference=basic java.net.preferIPv4Stack=true jdk.nio.maxCachedBufferSize=1024
        java.rmi.server.hostname=app-1 sun.rmi.dgc.client.gcInterval=1000 package.access=own.
        java.protocol.handler.pkgs=own sun.io.useCanonCaches=false sun.jnu.encoding=UTF-8"""
            .split("\\s+", -1)) {
      String[] pair = setting.split("=", 2);
      program = program.property(pair[0], pair[1]);
    }

    assertThat(Probes.results(program)).containsExactly("Native code (probe) is not emulated.");
  }

  @Test
  void refusesTheThreadOfAnotherProcess() {
    assertThat(
            failureOf(
                Probes.program("app", 2, Uses.class, "foreignThread").opens("java.base/java.util")))
        .containsIgnoringWhitespaces("thread (main) of another process")
        .contains("foreignThread(JdkRefusalScenarioTest.java:");
  }

  @Test
  void nativeLibraryIsMissing() {
    Probes.assertGives(Uses.class, "library", "Native code (probe) is not emulated.");
  }

  @Test
  void foreignLinkerIsUnsupported() {
    Probes.assertGives(
        Uses.class,
        "linker",
        "java.lang.UnsupportedOperationException: Native code (the foreign linker) is not emulated.");
  }
}
