package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ObjectInputFilter;
import java.lang.management.ManagementFactory;
import java.security.Security;
import java.sql.DriverManager;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each process has the JDK to itself, and leaves the real JVM as it is. */
@OnLinux
class IsolationScenarioTest {
  static Stream<String> probes() {
    return Probes.namesIn(StateProbes.class);
  }

  private static String expected(String probe) throws Exception {
    return StateProbes.class.getMethod(probe).getAnnotation(Gives.class).value();
  }

  private static List<Object> realState() {
    return Arrays.asList(
        TimeZone.getDefault(),
        Locale.getDefault(),
        Security.getProvider("Probe"),
        Security.getProperty("probe"),
        Security.getProvider("SUN").get("probe"),
        Logger.getLogger("").getLevel(),
        DriverManager.getLoginTimeout(),
        ObjectInputFilter.Config.getSerialFilter(),
        List.of(ManagementFactory.getPlatformMBeanServer().getDomains()).contains("probe"),
        System.getProperty("jdk.tls.client.protocols"));
  }

  @ParameterizedTest
  @MethodSource("probes")
  void emulated(String probe) throws Exception {
    List<Object> before = realState();
    Probes.assertGives(StateProbes.class, probe, expected(probe));
    assertThat(realState()).isEqualTo(before);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("probes")
  void real(String probe) throws Exception {
    assertThat(
            RealJvm.run(
                "-Duser.timezone=UTC -Duser.language=en -Duser.country=US",
                Probes.Main.class,
                StateProbes.class.getName(),
                probe))
        .containsExactly("result: " + expected(probe));
  }
}
