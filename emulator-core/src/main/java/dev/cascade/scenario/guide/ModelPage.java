package dev.cascade.scenario.guide;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Finds the manual's page for a package of bundled models. */
public final class ModelPage {
  /** The bundled models' list of the pages that are not in the usual folder, one path a line. */
  private static final String ELSEWHERE = "/dev/cascade/models/pages.txt";

  private ModelPage() {}

  /** The page for the package of this class, as a path from the project's root. */
  public static String of(Class<?> type) {
    String file = type.getPackageName().replaceFirst(".*\\.", "/") + ".md";
    try (InputStream list = type.getResourceAsStream(ELSEWHERE)) {
      String pages = list == null ? "" : new String(list.readAllBytes(), UTF_8);
      return pages
          .lines()
          .filter(page -> page.endsWith(file))
          .findFirst()
          .orElse("docs/models" + file);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
