package dev.cascade.models.manifest;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.scenario.config.Tree;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys of a deployment that is read from a manifest, beside the ordinary ones. */
record ManifestKeys(
    @JsonPropertyDescription("Name of the Deployment in the manifest.") String name,
    @JsonPropertyDescription(
            "File with the Deployment and its Services, ConfigMaps and Secrets, beside the scenario or below; or a list of such files. Other keys override it.")
        Tree manifest,
    @JsonPropertyDescription("Program that stands for each image, named with or without its tag.")
        Map<String, Image> images,
    @JsonPropertyDescription("Whether each other container runs its own image.")
        @JsonProperty(defaultValue = "false")
        boolean runsImages,
    @JsonPropertyDescription(
            "Values of Secrets, by name and key, in plain text. They override those of the manifest.")
        @Nullable Tree secrets,
    @JsonPropertyDescription(
            "Parts of the pod to leave out: CONTAINER, CONTAINER.postStart, CONTAINER.command with its args, or CONTAINER.groups, which takes its user to have the group 0.")
        List<String> without) {
  static final String MANIFEST = "manifest";

  /** The keys that an ordinary deployment lacks. */
  static final List<String> OWN = List.of(MANIFEST, "images", "runsImages", "secrets", "without");

  /** The program that stands for an image. */
  record Image(
      @JsonPropertyDescription("Model of the program: jvm, linux or postgres.") String model,
      @JsonPropertyDescription("Settings of that model. They override those of the manifest.")
          @Nullable Tree config) {}
}
