package dev.cascade.text;

/**
 * Writes HTML or SVG. Text and attribute values are escaped here and nowhere else, so an untrusted
 * scenario cannot inject markup. Tag and attribute names are trusted.
 */
public final class Markup {
  private static final char REPLACEMENT = '\uFFFD';

  private final StringBuilder out = new StringBuilder();

  /** Begins an element, with keys and values of its attributes in turn. */
  public Markup open(String tag, String... attributes) {
    out.append('<').append(tag);
    for (int i = 0; i < attributes.length; i += 2) {
      out.append(' ').append(attributes[i]);
      if (!attributes[i + 1].isEmpty()) {
        out.append("=\"").append(escaped(attributes[i + 1])).append('"');
      }
    }
    out.append('>');
    return this;
  }

  /** Ends an element. */
  public Markup close(String tag) {
    out.append("</").append(tag).append(">\n");
    return this;
  }

  /** Text between tags. */
  public Markup text(String text) {
    out.append(escaped(text));
    return this;
  }

  /** An element that holds text alone. */
  public Markup element(String tag, String text, String... attributes) {
    open(tag, attributes);
    text(text);
    out.append("</").append(tag).append('>');
    return this;
  }

  /** Appends unescaped HTML: our own scripts and styles, or another instance's output. */
  public Markup trusted(String html) {
    out.append(html);
    return this;
  }

  /**
   * Escapes text for HTML, and masks its secrets. Bidirectional overrides and invisible control
   * characters become the replacement character.
   */
  public static String escaped(String written) {
    String text = Masking.masked(written);
    StringBuilder escaped = new StringBuilder(text.length() + 16);
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      int c = text.codePointAt(i);
      switch (c) {
        case '&' -> escaped.append("&amp;");
        case '<' -> escaped.append("&lt;");
        case '>' -> escaped.append("&gt;");
        case '"' -> escaped.append("&quot;");
        case '\'' -> escaped.append("&#39;");
        case '\n', '\t' -> escaped.appendCodePoint(c);
        default -> escaped.appendCodePoint(isTreacherous(c) ? REPLACEMENT : c);
      }
    }
    return escaped.toString();
  }

  private static boolean isTreacherous(int c) {
    return c < ' '
        || Character.getType(c) == Character.SURROGATE // half a pair cannot be encoded
        || (c >= '\u007F' && c <= '\u009F')
        || (c >= '\u202A' && c <= '\u202E')
        || (c >= '\u2066' && c <= '\u2069');
  }

  @Override
  public String toString() {
    return out.toString();
  }
}
