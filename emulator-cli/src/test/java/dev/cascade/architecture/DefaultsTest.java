package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.cascade.models.vault.VaultConfig;
import dev.cascade.scenario.Settings;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Java code gets the defaults that scenario files get. */
class DefaultsTest {
  static Stream<Class<?>> recordsWithAConstant() {
    return new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("dev.cascade.models")
            .stream()
            .filter(type -> type.isRecord() && type.tryGetField("DEFAULT").isPresent())
            .map(type -> type.reflect());
  }

  @ParameterizedTest
  @MethodSource("recordsWithAConstant")
  void aConstantAgreesWithTheAnnotations(Class<? extends Record> type) throws Exception {
    assertThat(type.getField("DEFAULT").get(null)).isEqualTo(Settings.defaults(type));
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
