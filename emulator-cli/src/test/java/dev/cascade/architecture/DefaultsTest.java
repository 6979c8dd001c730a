package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.cascade.models.broker.Topic;
import dev.cascade.models.kubernetes.RollingUpdate;
import dev.cascade.models.load.LoadConfig;
import dev.cascade.models.systemd.StartLimit;
import dev.cascade.models.vault.VaultConfig;
import dev.cascade.node.IntOrPercent;
import dev.cascade.node.Ratio;
import dev.cascade.scenario.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Java code gets the defaults that scenario files get. */
@Tag("incident")
class DefaultsTest {
  private static final List<JavaClass> RECORDS =
      MainClasses.ALL.stream()
          .filter(type -> type.getPackageName().startsWith("dev.cascade.models"))
          .filter(JavaClass::isRecord)
          .toList();

  /** The values are those of systemd's system.conf, and of a Kubernetes Deployment's strategy. */
  @Test
  void constantsHaveTheDefaultsOfTheirOriginals() {
    assertThat(StartLimit.DEFAULT).isEqualTo(new StartLimit(5, Duration.ofSeconds(10)));
    assertThat(RollingUpdate.DEFAULT)
        .isEqualTo(
            new RollingUpdate(IntOrPercent.of(new Ratio(0.25)), IntOrPercent.of(new Ratio(0.25))));
  }

  @Test
  void aFactoryGivesTheRecordThatAFileGives() {
    assertThat(Topic.of("orders", 3))
        .isEqualTo(Settings.of(Topic.class, "{name: orders, partitions: 3}"));
    assertThat(LoadConfig.atRate("shop", "/", 5))
        .isEqualTo(
            Settings.of(
                LoadConfig.class,
                "{executor: constant-arrival-rate, target: shop, path: /, rate: 5/s}"));
  }

  /** The compiler does not check these names, and no other test calls some of the constructors. */
  @Test
  void everyDefaultThatAConstructorNamesExists() throws IOException {
    Pattern call = Pattern.compile("defaultOf\\(\\s*(\\w+)\\.class,\\s*\"(\\w+)\"");
    List<Object> found = new ArrayList<>();
    for (JavaClass type : RECORDS) {
      String file = type.getName().replaceFirst("\\$.*", "").replace('.', '/') + ".java";
      call.matcher(Files.readString(Path.of("../emulator-models/src/main/java", file)))
          .results()
          .filter(match -> match.group(1).equals(type.getSimpleName()))
          .forEach(
              match ->
                  found.add(
                      Settings.defaultOf(type.reflect().asSubclass(Record.class), match.group(2))));
    }

    assertThat(found).isNotEmpty();
    assertThatThrownBy(() -> Settings.defaultOf(Topic.class, "name"))
        .hasMessage("The component (name) of Topic has no default.");
  }

  @Test
  void omittedKeysHaveTheirDefaultsInNestedRecordsToo() {
    VaultConfig vault = Settings.of(VaultConfig.class, "{consul: servers, leases: 2000}");

    assertThat(vault.leases()).isEqualTo(2000);
    assertThat(vault.storage().parallel()).isEqualTo(128);
  }

  @Test
  void aMistakeIsReportedWithItsPlace() {
    assertThatThrownBy(() -> Settings.of(VaultConfig.class, "{consul: servers, leses: 1}"))
        .hasMessageContaining("VaultConfig:1:19")
        .hasMessageContaining("leases");
  }
}
