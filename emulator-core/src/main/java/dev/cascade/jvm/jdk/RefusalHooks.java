package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import java.util.Arrays;

/**
 * Refuses the calls that would leave the emulation. That guards against accidents, and is no
 * sandbox.
 */
@Confines(
    value = {
      "com/sun/management/internal/Flag",
      "jdk/internal/perf/Perf",
      "sun/nio/ch/sctp/SctpNet",
      "sun/security/jgss/wrapper/GSSLibStub",
      "sun/security/pkcs11/Secmod",
      "sun/security/pkcs11/wrapper/PKCS11",
      "sun/security/smartcardio/PCSC"
    },
    harmless = "createLong")
@SuppressWarnings("DoNotCallSuggester") // rewritten code calls the hooks that always throw
public final class RefusalHooks {
  private RefusalHooks() {}

  @Hook(at = ENTRY)
  public static void refuseNative(String method) {
    throw GuestJvm.current()
        .refuse(
            "The program calls %s, which is not emulated. Maybe a setting turns that feature off?"
                .formatted(method.replace('/', '.')));
  }

  @Hook(at = ENTRY)
  public static void refuseWrite(String field) {
    throw GuestJvm.current()
        .refuse(
            "The program changes a static field of the JDK (%s), which all processes would share. Please report this stack."
                .formatted(field.replace('/', '.')));
  }

  @Hook(at = BEFORE, of = "java/lang/ProcessImpl.start")
  public static void startProcess(String[] command) {
    if (Arrays.asList(command).contains("net.bytebuddy.agent.Attacher")) {
      attach(); // that child would only attach to its parent, so the same advice applies
    }
    String caller =
        GuestThread.current().stack().stream()
            .filter(frame -> frame.getModuleName() == null)
            .map(frame -> " in " + frame.getClassName())
            .findFirst()
            .orElse("");
    throw GuestJvm.current()
        .refuse(
            "The program starts a process (%s)%s, which is not emulated. Maybe a setting turns that off? If a library does so to choose its native code, replace it by one in Java."
                .formatted(command[0], caller));
  }

  static Error refuseUse(String feature) {
    throw GuestJvm.current()
        .refuse(
            "The program uses %s, which is not emulated. Maybe a setting turns that off?"
                .formatted(feature));
  }

  @Hook(at = BEFORE, of = "com/sun/management/internal/HotSpotDiagnostic.dumpHeap")
  public static void dumpHeap() {
    throw refuseUse("a heap dump");
  }

  @Hook(
      at = BEFORE,
      of = {
        "com/sun/management/internal/DiagnosticCommandImpl.invoke",
        "com/sun/management/internal/HotSpotDiagnostic.setVMOption",
        "com/sun/management/internal/HotSpotDiagnostic.dumpThreads"
      })
  public static void diagnose() {
    throw refuseUse("a diagnostic command");
  }

  @Hook(
      at = BEFORE,
      of = {"java/util/prefs/Preferences.userRoot", "java/util/prefs/Preferences.systemRoot"})
  public static void preferences() {
    throw refuseUse("java.util.prefs");
  }

  @Hook(
      at = BEFORE,
      of = {
        "jdk/jfr/FlightRecorder.getFlightRecorder",
        "jdk/jfr/consumer/EventStream.openRepository"
      })
  public static void recordFlight() {
    throw refuseUse("the Flight Recorder");
  }

  @Hook(at = BEFORE, of = "com/sun/tools/attach/spi/AttachProvider.providers")
  public static void attach() {
    throw GuestJvm.current()
        .refuse(
            """
            The program uses the Attach API, but can have no agent. If Mockito attaches one, \
            put two files into src/test/resources/mockito-extensions:
            org.mockito.plugins.MockMaker with the line mock-maker-subclass
            org.mockito.plugins.MemberAccessor with the line member-accessor-reflection""");
  }

  @Hook(
      at = BEFORE,
      of = {
        "java/awt/Toolkit.getDefaultToolkit",
        "java/awt/GraphicsEnvironment.getLocalGraphicsEnvironment",
        "sun/awt/AppContext.getAppContext",
        "sun/java2d/Disposer.addRecord",
        "sun/java2d/Disposer.addObjectRecord",
        "sun/java2d/Disposer.addReference"
      })
  public static void graphics() {
    throw refuseUse("AWT");
  }

  /** The initializer of its DnsClient, which has no hooks, would bind a real socket. */
  @Hook(at = BEFORE, of = "com/sun/jndi/dns/Resolver.<init>", isOptional = true)
  public static void queryNameServer() {
    throw refuseUse("JNDI's DNS client");
  }

  /** Precedes the initializer of TCPEndpoint, which would ask the real resolver. */
  @Hook(
      at = BEFORE,
      of = {
        "java/rmi/server/ObjID.<init>",
        "sun/rmi/transport/LiveRef.<init>",
        "sun/rmi/transport/LiveRef.read"
      })
  public static void remoteObject() {
    throw refuseUse("RMI");
  }

  @Hook(
      at = BEFORE,
      of = {
        "sun/security/krb5/KdcComm.<init>",
        "sun/security/krb5/KrbApReq.<init>",
        "sun/security/krb5/internal/ktab/KeyTab.getInstance"
      })
  public static void kerberos() {
    throw refuseUse("Kerberos");
  }

  @Hook(at = BEFORE, of = "java/time/zone/ZoneRulesProvider.registerProvider")
  public static void addTimeZones() {
    throw refuseUse("a provider of time zones");
  }

  /** Libraries that ask first do without it. */
  @Hook(at = INSTEAD, of = "jdk/jfr/internal/JVMSupport.isNotAvailable")
  public static boolean lacksFlightRecorder() {
    return true;
  }

  /** The JDK throws this on a platform without a linker, so libraries fall back on it. */
  @Hook(at = BEFORE, of = "java/lang/foreign/Linker.nativeLinker")
  public static void linkNativeCode() {
    throw new UnsupportedOperationException("Native code (the foreign linker) is not emulated.");
  }

  @Hook(at = BEFORE, of = "java/lang/foreign/SymbolLookup.libraryLookup")
  public static void openLibrary(Object name) {
    throw GuestJvm.current().part(MissingLibraries.class).refuse(String.valueOf(name));
  }

  @Hook(at = BEFORE, of = "java/lang/Thread.exit")
  public static void threadEnds() {
    GuestJvm.current().part(MissingLibraries.class).ended(GuestThread.current());
  }

  /** Libraries with a fallback in Java take it. */
  @Hook(
      at = BEFORE,
      of = {"java/lang/Runtime.load0", "java/lang/Runtime.loadLibrary0"})
  public static void loadLibrary(Runtime runtime, Class<?> caller, String name) {
    if (!JdkClasses.contains(caller.getModule())) {
      openLibrary(name);
    }
  }
}
