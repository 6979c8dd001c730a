package dev.cascade.run.diagram;

import dev.cascade.text.Markup;

/** A self-contained page without scripts: the message of a failed test, and its diagram. */
public final class FailurePage {
  /** The file's name in the run's folder. */
  public static final String FILE = "failure.html";

  private static final String STYLE =
      """
      body { margin: 1.5rem; font: 15px/1.45 system-ui, sans-serif; }
      h1 { font-size: 1.4rem; }
      h2 { font-size: 1.1rem; }
      p, pre { max-width: 62rem; }
      pre { font-size: 13px; white-space: pre-wrap; overflow-wrap: anywhere; }
      div { overflow-x: auto; }
      """;

  private FailurePage() {}

  /** Begins a page in this style, up to its heading. */
  public static Markup begin(String title, String style) {
    Markup page = new Markup().trusted("<!DOCTYPE html>\n");
    page.open("html", "lang", "en").open("head").open("meta", "charset", "utf-8");
    page.open(
        "meta",
        "http-equiv",
        "Content-Security-Policy",
        "content",
        "default-src 'none'; style-src 'unsafe-inline'");
    page.open("meta", "name", "viewport", "content", "width=device-width, initial-scale=1");
    page.open("meta", "name", "color-scheme", "content", "light dark");
    page.element("title", title).open("style").trusted(STYLE + style).close("style");
    return page.close("head").open("body").element("h1", title);
  }

  /** Returns the page. */
  public static String of(String scenario, String message, SpaceTime diagram) {
    String title = "%s: \"%s\" is violated".formatted(scenario, diagram.property());
    Markup page = begin(title, MessagesSvg.STYLE).element("pre", message);
    page.trusted(WaitLines.allThreadsHtml(diagram));
    page.open("div").trusted(MessagesSvg.inline(diagram)).close("div");
    page.element("p", MessagesSvg.legend(diagram)).element("h2", "Messages, timers and log lines");
    return page.trusted(diagram.transcript().html()).close("body").close("html").toString();
  }
}
