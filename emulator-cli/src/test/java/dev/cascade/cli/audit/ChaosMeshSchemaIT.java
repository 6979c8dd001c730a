package dev.cascade.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Checks the experiments against the CRDs in a checkout of Chaos Mesh. */
@EnabledIfSystemProperty(
    named = "cascade.chaosMesh",
    matches = ".+",
    disabledReason = "run by .ci/long chaos-mesh")
class ChaosMeshSchemaIT {
  @Test
  void everyFormFitsItsDefinition() throws IOException {
    List<JsonNode> forms = ChaosMeshTest.everyForm();
    for (JsonNode resource : forms) {
      assertThat(problems(resource)).as(resource.toString()).isEmpty();
    }
    System.out.println(forms.size() + " resources fit their definitions.");
  }

  @Test
  void unknownFieldIsAProblem() throws IOException {
    JsonNode resource = ChaosMeshTest.everyForm().get(0);
    ((ObjectNode) resource.at("/spec/selector")).put("labelSelector", "app");

    assertThat(problems(resource)).hasSize(1);
  }

  private static List<?> problems(JsonNode resource) throws IOException {
    String file = "chaos-mesh.org_" + resource.get("kind").asText().toLowerCase(Locale.ROOT);
    Path path =
        Path.of(System.getProperty("cascade.chaosMesh"), "config/crd/bases", file + ".yaml");
    JsonNode definition = new YAMLMapper().readTree(path.toFile()).get("spec");
    JsonNode version = definition.at("/versions/0");
    assertThat(resource.get("kind")).isEqualTo(definition.at("/names/kind"));
    assertThat(resource.get("apiVersion").asText())
        .isEqualTo(definition.get("group").asText() + "/" + version.get("name").asText());
    JsonNode schema = version.at("/schema/openAPIV3Schema");
    close(schema);
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
        .getSchema(schema.toString(), InputFormat.JSON)
        .validate(resource.toString(), InputFormat.JSON);
  }

  /** Forbids unknown fields, as kubectl's strict validation does. */
  private static void close(JsonNode schema) {
    if (schema instanceof ObjectNode object && schema.has("properties")) {
      object.put("additionalProperties", false);
      schema.get("properties").forEach(ChaosMeshSchemaIT::close);
    } else if (schema.has("items")) {
      close(schema.get("items"));
    }
  }
}
