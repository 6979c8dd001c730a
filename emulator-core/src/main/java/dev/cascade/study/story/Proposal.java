package dev.cascade.study.story;

import dev.cascade.run.Shell;
import dev.cascade.run.WholeFiles;
import dev.cascade.study.story.state.Approvals;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The approvals with which a story's new end states would pass. */
public final class Proposal {
  private Proposal() {}

  /**
   * Saves them beside the story's page, and returns the lines with the command that approves them.
   * A story without new end states has none.
   *
   * @param target the story's own approvals, which it leaves as they are
   */
  public static List<String> save(
      StoryVerdict verdict, Approvals approvals, Path page, Path target) {
    if (verdict.differences().isEmpty()) {
      return List.of();
    }
    Path file = page.resolveSibling(page.getFileName().toString().replaceFirst("html$", "yaml"));
    new WholeFiles("choose another folder for the runs")
        .add(file, approvals.with(verdict.differences()))
        .write();
    Path folder = target.getParent();
    return List.of(
        "If all end states in this file are harmless, approve them:",
        "  %scp %s %s"
            .formatted(
                folder == null || Files.isDirectory(folder)
                    ? ""
                    : "mkdir -p " + quoted(folder) + " && ",
                quoted(file),
                quoted(target)));
  }

  private static String quoted(Path path) {
    return Shell.quoted(path.toString());
  }
}
