package dev.cascade.study.audit.result;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;

/**
 * A remedy in the terms of the files from which its system was imported.
 *
 * @param diff a unified diff of those files; empty if none of the changes has a place in them. It
 *     quotes lines that may hold credentials, so only the patch's own file may have it.
 * @param edits the settings that the diff changes, which reports show in its place
 * @param files those that the diff changes
 * @param isConfirmed whether the patched files, imported again, end the finding
 * @param byHand the changes that the diff lacks, such as those of code, as sentences
 * @param note what was or was not confirmed, as a sentence
 */
public record RemedyPatch(
    @JsonIgnore String diff,
    List<Edit> edits,
    List<String> files,
    boolean isConfirmed,
    List<String> byHand,
    String note) {
  /**
   * A changed setting, with its values as import reads them.
   *
   * @param place in the unpatched file; for a new field, that of the nearest thing around it
   * @param setting its key and its service, such as {@code workers of web}
   * @param before empty if the files give no value
   * @param after empty if the setting is removed
   */
  public record Edit(Place place, String setting, String before, String after) {
    /** The edit as one line. */
    public String words() {
      return "%s:%d, %s: %s → %s"
          .formatted(place.file(), place.line(), setting, shown(before), shown(after));
    }
  }

  /** A value of a setting; empty stands for none, as does a timeout of ten years. */
  public static String shown(String value) {
    return value.isEmpty() ? "none" : value.replaceAll("\\b3650d\\b", "none");
  }
}
