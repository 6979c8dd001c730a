package dev.cascade.models.jvm;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;

/** The settings of a JVM program. */
@RecordBuilder
public record JvmConfig(
    @JsonPropertyDescription("Class with the method main.") String main,
    @JsonPropertyDescription("Jars and folders of classes.") List<String> classPath,
    @JsonPropertyDescription(
            "Arguments of main. Here and in the three maps, {host} and {number} stand for the host's name and number.")
        List<String> arguments,
    @JsonPropertyDescription("System properties, as after -D.") Map<String, String> properties,
    @JsonPropertyDescription("Environment variables.") Map<String, String> environment,
    @JsonPropertyDescription("Texts of the files that a new host has, by their paths.")
        Map<String, String> files,
    @JsonPropertyDescription(
            "Packages of the JDK that are open to reflection, as java.base/java.nio.")
        List<String> opens,
    @JsonPropertyDescription("Cores of each host, by which the program sizes its pools.")
        @JsonProperty(defaultValue = "2")
        int cores,
    @JsonPropertyDescription("How each start gets its own static fields.")
        @JsonProperty(defaultValue = "fresh")
        Classes classes) {
  /** The ways to give each start its own static fields. */
  public enum Classes {
    /** Each start loads its classes anew. */
    FRESH,
    /** Classes are loaded once, and their static fields move into the process. */
    SHARED
  }
}
