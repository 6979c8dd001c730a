package dev.cascade.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a text safe to show. It knows the secrets of all scenarios that this JVM has read or built.
 * Other JVMs know others, so no history may depend on a masked text.
 */
public final class Masking {
  /** Stands for a secret. */
  public static final String MASK = "***";

  /** Shorter values, such as ports and "admin", occur in other text by chance. */
  private static final int LENGTH_MIN = 6;

  /** The same for a plain word or number; a guess. */
  private static final int WORD_LENGTH_MIN = 8;

  /** The same for one line of a longer value, which may be a mere key of YAML; a guess. */
  private static final int LINE_LENGTH_MIN = 12;

  private static final Pattern LETTERS_AND_DIGITS = Pattern.compile("(?s)(?=.*\\pL)(?=.*\\d).*");

  /** Parts that a program uses alone: a URL's password and path, and the value of a setting. */
  private static final List<Pattern> PARTS =
      Stream.of(
              "://[^/@:\\s]*+:([^/@\\s]++)@",
              "https?://[^/\\s]++(/[^?#\\s\"']++)",
              "(?<![^\\s?&;,{])\"?[\\w.-]++\"? ?(?:=|:(?=[ \"])) *+[\"']?(?=[^\\s&;\"']*\\d)([^\\s&;\"']{8,}+)")
          .map(Pattern::compile)
          .toList();

  private static final Pattern ELLIPSIS = Pattern.compile("\\.{3}|…");

  /** Surrogates are left alone, since a write may end between the two of a pair. */
  private static final Pattern CONTROL =
      Pattern.compile("(?!\\r\\n)[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\t\\n]]");

  /** The secrets, by each of their spellings in lower case. */
  private static final NavigableMap<String, String> SECRETS = new ConcurrentSkipListMap<>();

  /** Marks the hashes of their starts, which spares the look-up at nearly each place of a text. */
  private static final boolean[] STARTS = new boolean[1 << 16];

  private static final Set<String> SHORT = new ConcurrentSkipListSet<>();

  /** Texts in lower case that are shown anyway, such as the working directory in most paths. */
  private static final Set<String> NAMES =
      new ConcurrentSkipListSet<>(
          List.of(folded(new File("").getAbsolutePath()), folded(Runtime.version().toString())));

  /** The same for a token within a longer value; a guess. */
  private static final int TOKEN_LENGTH_MIN = 12;

  /** Its letters and digits alternate, unlike those of a name such as payments-api-v2. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?<![\\w-])(?=[\\w-]*\\d[A-Za-z])(?=[\\w-]*[A-Za-z]\\d)[\\w-]{%d,}+"
              .formatted(TOKEN_LENGTH_MIN));

  /** Values that are masked only in a URL's path, where they end a segment or a token. */
  private static final Set<String> SEGMENTS = new ConcurrentSkipListSet<>();

  private static final Pattern URL =
      Pattern.compile("(?:\\b[A-Z]{3,7} |https?://[^/\\s]*+)(/\\S*+)");
  private static final Pattern SEGMENT = Pattern.compile("(?<=/)[\\w.~+=-]++");

  private Masking() {}

  /**
   * Masks a value that may be a token in URLs alone. Names in lower case or camel case are no
   * tokens.
   */
  public static void hideInUrls(String value) {
    if (value.length() >= WORD_LENGTH_MIN
        && value.matches("(?=.*[A-Z\\d])[\\w.~+=-]++")
        && !value.matches("(?:[A-Z]?[a-z]++)++")) {
      SEGMENTS.add(value);
    }
  }

  /** Masks the tokens within a value in URLs, as those of a webhook's address or of an option. */
  public static void hideTokensInUrls(String value) {
    TOKEN.matcher(value).results().forEach(token -> SEGMENTS.add(token.group()));
  }

  /** Masks a value from now on, unless it is so short that it would garble other text. */
  public static void hide(String secret) {
    partsOf(secret)
        .filter(Masking::isDistinct)
        .flatMap(Masking::spellingsOf)
        .map(Masking::folded)
        .filter(spelling -> spelling.length() >= LENGTH_MIN && !SECRETS.containsKey(spelling))
        .filter(spelling -> NAMES.stream().noneMatch(name -> name.contains(spelling)))
        .forEach(
            spelling -> {
              STARTS[startAt(spelling, 0)] = true;
              SECRETS.putIfAbsent(spelling, secret);
            });
  }

  /** The same, but it also remembers one that is too short to be looked for in other text. */
  public static void hideAlsoIfShort(String secret) {
    hide(secret);
    if (secret.length() < WORD_LENGTH_MIN) {
      SHORT.add(secret);
    }
  }

  public static boolean isShortSecret(String value) {
    return SHORT.contains(value);
  }

  private static int startAt(String folded, int at) {
    int hash = 0;
    for (int i = at; i < at + LENGTH_MIN; i++) {
      hash = 31 * hash + folded.charAt(i);
    }
    return hash & (STARTS.length - 1);
  }

  /** Masks those values of the real environment that a program gets, except for existing paths. */
  public static void hideVariables(Predicate<String> isGiven) {
    System.getenv().values().stream()
        .filter(value -> value.length() >= WORD_LENGTH_MIN && isGiven.test(value))
        .filter(value -> Stream.of(value.split(File.pathSeparator)).noneMatch(Masking::isPath))
        .forEach(Masking::hide);
  }

  /** The same for those in some texts. A short word may be a part of a script by chance. */
  public static void hideVariablesIn(List<String> texts) {
    hideVariables(
        value ->
            value.matches("\\pL{1,15}")
                ? texts.contains(value)
                : texts.stream().anyMatch(text -> text.contains(value)));
  }

  private static boolean isPath(String text) {
    File file = new File(text);
    return file.isAbsolute() && file.exists() && file.getParentFile() != null;
  }

  /**
   * Stops masking what these names show anyway, as the user name postgres beside that model. Any
   * name that is read back from a run's files must be among them.
   */
  public static void exempt(Collection<String> names) {
    for (String name : names) {
      if (NAMES.add(folded(name))) {
        matchesIn(folded(name)).forEach(match -> SECRETS.remove(match.spelling));
      }
    }
  }

  /** Whether a value is too long to occur in other text by chance. */
  public static boolean isDistinct(String value) {
    return value.length() >= WORD_LENGTH_MIN
        || (value.length() >= LENGTH_MIN && LETTERS_AND_DIGITS.matcher(value).matches());
  }

  private static Stream<String> partsOf(String secret) {
    return Stream.of(
            Stream.of(secret.strip()),
            secret.lines().map(String::strip).filter(line -> line.length() >= LINE_LENGTH_MIN),
            PARTS.stream().flatMap(part -> part.matcher(secret).results()).map(one -> one.group(1)))
        .flatMap(parts -> parts)
        .distinct();
  }

  private static Stream<String> spellingsOf(String value) {
    byte[] bytes = value.getBytes(UTF_8);
    List<String> all = new ArrayList<>(List.of(value, HexFormat.of().formatHex(bytes)));
    all.add(Base64.getEncoder().encodeToString(bytes));
    all.add(Base64.getEncoder().withoutPadding().encodeToString(bytes));
    // Inside longer Base64, a value has three spellings. Their ends depend on its neighbours.
    for (int offset = 0; offset < 3; offset++) {
      byte[] shifted = (" ".repeat(offset) + value).getBytes(UTF_8);
      String encoded = Base64.getEncoder().encodeToString(shifted);
      all.add(encoded.substring(Math.ceilDiv(offset * 4, 3), shifted.length * 4 / 3));
    }
    return all.stream().flatMap(Masking::inUrls);
  }

  /** A text itself, with the letters of Base64url, and as a query and a path have it. */
  private static Stream<String> inUrls(String text) {
    String inQuery = URLEncoder.encode(text, UTF_8);
    String inPath = inQuery.replace("+", "%20");
    return Stream.of(
        text,
        text.replace('+', '-').replace('/', '_'),
        inQuery,
        inPath,
        inPath.replace("%2F", "/"));
  }

  /** Lower case of the same length, since decoders change the case of names. */
  private static String folded(String text) {
    char[] all = text.toCharArray();
    for (int i = 0; i < all.length; i++) {
      all[i] = Character.toLowerCase(all[i]);
    }
    return new String(all);
  }

  private record Match(int start, String spelling, String secret) {}

  private static List<Match> matchesIn(String folded) {
    List<Match> matches = new ArrayList<>();
    for (int at = 0; at + LENGTH_MIN <= folded.length(); at++) {
      if (!STARTS[startAt(folded, at)]) {
        continue;
      }
      String start = folded.substring(at, at + LENGTH_MIN);
      for (Map.Entry<String, String> next = SECRETS.ceilingEntry(start);
          next != null && next.getKey().startsWith(start);
          next = SECRETS.higherEntry(next.getKey())) {
        if (folded.startsWith(next.getKey(), at)) {
          matches.add(new Match(at, next.getKey(), next.getValue()));
        }
      }
    }
    return matches;
  }

  /** Returns the secrets of which a text has a spelling. */
  public static Set<String> secretsIn(String text) {
    Set<String> secrets = new TreeSet<>();
    matchesIn(folded(text)).forEach(match -> secrets.add(match.secret));
    return secrets;
  }

  /** Returns a text without secrets, also those that an ellipsis has cut. */
  public static String masked(String text) {
    if (SECRETS.isEmpty() && SEGMENTS.isEmpty()) {
      return text;
    }
    String folded = folded(text);
    BitSet hidden = new BitSet();
    matchesIn(folded).forEach(one -> hidden.set(one.start, one.start + one.spelling.length()));
    ELLIPSIS.matcher(text).results().forEach(cut -> markAround(cut, folded, hidden));
    if (!SEGMENTS.isEmpty() && text.contains("/")) {
      for (Matcher url = URL.matcher(text); url.find(); ) {
        for (Pattern part : List.of(SEGMENT, TOKEN)) {
          part.matcher(text)
              .region(url.start(1), url.end(1))
              .results()
              .forEach(segment -> markEnd(segment, hidden));
        }
      }
    }
    StringBuilder shown = new StringBuilder();
    int at = 0;
    for (int start = hidden.nextSetBit(0); start >= 0; start = hidden.nextSetBit(at)) {
      shown.append(text, at, start).append(MASK);
      at = hidden.nextClearBit(start);
    }
    return at == 0 ? text : shown.append(text, at, text.length()).toString();
  }

  /** Masks a value that a program has stored or sent, including the tokens that URLs hide. */
  public static String maskedValue(String value) {
    return SEGMENTS.contains(value)
        ? MASK
        : TOKEN
            .matcher(masked(value))
            .replaceAll(one -> SEGMENTS.contains(one.group()) ? MASK : "$0");
  }

  /** A program may put a short word before its token, as in /botTOKEN. */
  private static void markEnd(MatchResult segment, BitSet hidden) {
    String text = segment.group();
    for (int from = 0; from < Math.min(text.length(), WORD_LENGTH_MIN); from++) {
      if (SEGMENTS.contains(text.substring(from))) {
        hidden.set(segment.start() + from, segment.end());
      }
    }
  }

  private static void markAround(MatchResult cut, String folded, BitSet hidden) {
    String before = folded.substring(Math.max(0, cut.start() - LENGTH_MIN), cut.start());
    String after = folded.substring(cut.end(), Math.min(folded.length(), cut.end() + LENGTH_MIN));
    for (String spelling : SECRETS.keySet()) {
      for (int at = find(before, spelling, 0); at >= 0; at = find(before, spelling, at + 1)) {
        int length = at + LENGTH_MIN;
        if (folded.regionMatches(cut.start() - length, spelling, 0, length)) {
          hidden.set(cut.start() - length, cut.start());
        }
      }
      for (int at = find(after, spelling, 0); at >= 0; at = find(after, spelling, at + 1)) {
        int length = spelling.length() - at;
        if (folded.regionMatches(cut.end(), spelling, at, length)) {
          hidden.set(cut.end(), cut.end() + length);
        }
      }
    }
  }

  private static int find(String part, String spelling, int from) {
    return part.length() < LENGTH_MIN ? -1 : spelling.indexOf(part, from);
  }

  /** Returns how to show these labels. Masked ones get a number, so that they still differ. */
  public static UnaryOperator<String> ofLabels(SequencedSet<String> labels) {
    Map<String, String> shown = new LinkedHashMap<>();
    int number = 0;
    for (String label : labels) {
      String masked = masked(label);
      if (!masked.equals(label)) {
        do {
          shown.put(label, masked + "#" + ++number);
        } while (labels.contains(shown.get(label)));
      }
    }
    return label -> shown.getOrDefault(label, label);
  }

  /** Returns a text without secrets, and with a question mark for each terminal control. */
  public static String shown(String text) {
    return CONTROL.matcher(masked(text)).replaceAll("?");
  }

  /** Returns an exception itself, or one with its stack if its printed form is not safe to show. */
  public static @Nullable Throwable shown(@Nullable Throwable thrown) {
    if (thrown == null) {
      return null;
    }
    StringWriter trace = new StringWriter();
    thrown.printStackTrace(new PrintWriter(trace));
    String shown = shown(trace.toString());
    if (shown.equals(trace.toString())) {
      return thrown;
    }
    Throwable copy = new Throwable(shown.stripTrailing());
    copy.setStackTrace(new StackTraceElement[0]); // its message has all frames
    return copy;
  }
}
