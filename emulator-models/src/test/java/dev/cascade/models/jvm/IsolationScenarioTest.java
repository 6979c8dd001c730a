package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.JdkStatics;
import dev.cascade.jvm.hook.StaticLayout;
import java.io.ObjectInputFilter;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.security.Security;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

  @Tag("incident")
  @ParameterizedTest
  @MethodSource("probes")
  void emulated(String probe) throws Exception {
    List<Object> before = realState();
    Probes.assertGives(StateProbes.class, probe, expected(probe));
    assertThat(realState()).isEqualTo(before);
  }

  /** Reads the static fields that its arguments name, each after its class. */
  static final class FieldReader {
    public static void main(String[] names) throws ReflectiveOperationException {
      int read = 0;
      for (int i = 0; i < names.length; i += 2) {
        Field field = Class.forName(names[i]).getDeclaredField(names[i + 1]);
        field.setAccessible(true);
        try {
          var unused = field.get(null);
          read++;
        } catch (LinkageError failed) {
          System.out.println("result: " + field + " " + failed + " " + failed.getCause());
        }
      }
      System.out.println("result: " + read);
    }
  }

  @Test
  @Tag("incident")
  void processCanRepeatEachListedInitializer() {
    List<String> names = new ArrayList<>();
    Set<String> packages = new TreeSet<>();
    for (StaticLayout layout : JdkStatics.layouts()) {
      Class<?> type = Internals.type(layout.name());
      packages.add(type.getModule().getName() + "/" + type.getPackageName());
      Stream.of(type.getDeclaredFields())
          .filter(field -> layout.slot(field.getName()) != null)
          .findFirst()
          .ifPresent(field -> names.addAll(List.of(type.getName(), field.getName())));
    }
    JvmProgram program =
        JvmProgram.of("app", 1)
            .main(FieldReader.class, names.toArray(String[]::new))
            .opens(packages.toArray(String[]::new));

    assertThat(Probes.results(program)).containsExactly(String.valueOf(names.size() / 2));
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
