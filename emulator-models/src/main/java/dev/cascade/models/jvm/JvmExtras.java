package dev.cascade.models.jvm;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings that {@link JvmConfig} gained after its release. */
@RecordBuilder
record JvmExtras(
    @JsonPropertyDescription(
            "Entries of programs whose hosts must all be ready before this program's first start.")
        List<String> dependsOn,
    @JsonPropertyDescription(
            "File names of jars or folders that are left out of the class path; * stands for any text.")
        List<String> withoutJars,
    @JsonPropertyDescription(
            "Folder of a distribution, of which each new host has a copy at the same path. {app} stands for that path wherever {host} is allowed.")
        @Nullable String app,
    @JsonPropertyDescription("Further names that stand for the entry's hosts.")
        List<String> aliases) {
  JvmExtras {
    dependsOn = List.copyOf(dependsOn);
    aliases = List.copyOf(aliases);
    withoutJars = List.copyOf(withoutJars);
  }
}
