package dev.cascade.cli.report;

import dev.cascade.cli.process.CommandName;
import dev.cascade.text.Markup;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Writes the HTML of a page, and collects its contents. {@link Markup} escapes all text. */
public final class Html {
  private final Markup out = new Markup();
  private final Map<String, String> contents = new LinkedHashMap<>();

  /** Begins an element, with keys and values of its attributes in turn. */
  public Html open(String tag, String... attributes) {
    out.open(tag, attributes);
    return this;
  }

  /** Ends an element. */
  public Html close(String tag) {
    out.close(tag);
    return this;
  }

  /** Text between tags. */
  public Html text(String text) {
    out.text(text);
    return this;
  }

  /** An element that holds text alone. */
  public Html element(String tag, String text, String... attributes) {
    out.element(tag, tag.equals("code") ? CommandName.ofProcess().in(text) : text, attributes);
    return this;
  }

  /** Writes a sentence, rendering text between backticks as code. */
  void sentence(String text) {
    String[] parts = text.split("`", -1);
    open("span");
    for (int i = 0; i < parts.length; i++) {
      if (i % 2 == 0) {
        text(parts[i]);
      } else {
        element("code", parts[i]);
      }
    }
    close("span");
  }

  /** Appends unescaped HTML: our own scripts and styles, or another instance's output. */
  Html trusted(String html) {
    out.trusted(html);
    return this;
  }

  @Override
  public String toString() {
    return out.toString();
  }

  /** Begins a part of the page. */
  public void section(String id, String title) {
    section(id, title, title);
  }

  /** Begins a part of the page that has a shorter name in the contents. */
  public void section(String id, String title, String name) {
    list(id, name);
    open("section", "id", id).element("h2", title);
  }

  /** Begins a part of the page that is folded, with a note on what it holds. */
  void fold(String id, String title, String note) {
    list(id, title);
    open("section", "id", id).open("details", "class", "fold").open("summary");
    element("h2", title).element("span", note, "class", "quiet").close("summary");
  }

  void endFold() {
    close("details").close("section");
  }

  /** Adds the element with this id to the page's contents. */
  void list(String id, String name) {
    contents.put(id, name);
  }

  /** The names of the page's parts by id, in their order. */
  Map<String, String> contents() {
    return Collections.unmodifiableMap(contents);
  }

  /** Writes a table head; a leading equals sign marks a right-aligned numeric column. */
  void head(String... headings) {
    open("thead").open("tr");
    for (String heading : headings) {
      if (heading.isEmpty()) {
        open("td").close("td");
      } else if (heading.startsWith("=")) {
        element("th", heading.substring(1), "scope", "col", "class", "number");
      } else {
        element("th", heading, "scope", "col");
      }
    }
    close("tr").close("thead").open("tbody");
  }
}
