package dev.cascade.study.story;

import dev.cascade.engine.check.Meaning;
import dev.cascade.engine.check.Patterns;
import dev.cascade.engine.check.RunsStories;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.node.MessageEffect;
import dev.cascade.random.Hash64;
import dev.cascade.text.Masking;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A message with all its parts, or a write or sync of a file, in a run of a story. */
final class StoryRow {
  /** The bytes that are compared one by one; a hash stands for the rest. */
  private static final int COMPARED_MAX = 4096;

  /** Times and other decimals are written without their last zeros, so their lengths vary. */
  private static final Pattern FRACTION = Pattern.compile("\\.\\d{1,17}");

  /** The point, and the digits of a double. */
  private static final int FRACTION_WIDTH = 18;

  /** The writes whose places are kept. */
  private static final int PLACES_MAX = 256;

  final Setting setting;

  /** The request that a server answers with it; null for a push, and for all else. */
  final @Nullable StoryRow request;

  /** Whether an idle system has nothing like it. */
  boolean isNew;

  /** Whether it is like the rounds of a job that the story begins, and that goes on for good. */
  boolean goesOn;

  /** Whether an idle system has its name and place, if perhaps not its bytes. */
  boolean isOfIdleKind;

  /** Whether it is a poll as in an idle system, whose reply is not. */
  boolean hasFoundWork;

  private final List<Integer> places = new ArrayList<>();
  private final SeenEffect first;
  private final StringBuilder bytes = new StringBuilder();
  private final List<MessageEffect> effects = new ArrayList<>();
  private SeenEffect last;

  /** The last two writes whose count was a power of two. */
  private SeenEffect middle;

  private SeenEffect nextMiddle;
  private int writes;
  private long sizeBytes;
  private long restHash;
  private @Nullable StoryRow reply;

  /**
   * The circumstances of its first write.
   *
   * @param attempts those that have begun
   * @param rests the settlings that have ended
   * @param isToModel whether a model receives it, whose reply is no effect
   * @param isOfStart whether its program was not ready yet
   */
  record Setting(
      RunningStory.Phase phase, int attempts, int rests, boolean isToModel, boolean isOfStart) {}

  StoryRow(SeenEffect first, Setting setting, @Nullable StoryRow request) {
    this.first = first;
    this.setting = setting;
    this.request = request;
    this.last = first;
    this.middle = first;
    this.nextMiddle = first;
    if (request != null && request.reply == null) {
      request.reply = this;
    }
    add(first);
  }

  /** Takes its next part. */
  void add(SeenEffect write) {
    last = write;
    if (places.size() < PLACES_MAX) {
      places.add(write.index);
    }
    if (Integer.bitCount(++writes) == 1) {
      middle = nextMiddle;
      nextMiddle = write;
    }
    TurnEffect.Stream stream = write.effect().stream();
    effects.addAll(meaning().effects());
    String part =
        stream == null
            ? write.effect().bytes()
            : Objects.requireNonNullElse(meaning().gist(), stream.bytes());
    int room = Math.min(part.length(), COMPARED_MAX - bytes.length());
    bytes.append(part, 0, room);
    for (int i = room; i < part.length(); i++) {
      restHash = 31 * restHash + part.charAt(i);
    }
    sizeBytes += part.length();
  }

  /** Its last write, which has its name. */
  SeenEffect seen() {
    return last;
  }

  SeenEffect first() {
    return first;
  }

  /** Those of its first writes; see {@link SeenEffect#index}. */
  List<Integer> places() {
    return places;
  }

  int writes() {
    return writes;
  }

  /** The writes at which a fault can cut it: the first, one in the middle, and the last. */
  List<SeenEffect> cuts() {
    return Stream.of(first, writes == 3 ? nextMiddle : middle, last).distinct().toList();
  }

  /** The first that answers it. */
  Optional<StoryRow> reply() {
    return Optional.ofNullable(reply);
  }

  /** What a decoder says of its last write. */
  Meaning meaning() {
    TurnEffect.Stream stream = last.effect().stream();
    return stream == null ? Meaning.UNKNOWN : stream.meaning();
  }

  /** What it does to its server's data. A piece of an endless upload may do anything. */
  List<MessageEffect> effects() {
    return effects.isEmpty() && isUnfinished() && meaning().isHttp()
        ? List.of(MessageEffect.UNKNOWN)
        : effects;
  }

  /** Whether its first write is that of an HTTP request, and not of a body that has had to wait. */
  boolean beginsHttpRequest() {
    return meaning().isHttp() && !last.isReply() && !first.isAmidMessage();
  }

  private boolean isUnfinished() {
    TurnEffect.Stream stream = last.effect().stream();
    return stream != null && stream.isPart();
  }

  /** Whether it has to do with data, unlike a login, a ping or their replies. */
  boolean isWork() {
    if (!last.isReply()) {
      return !effects().isEmpty();
    }
    return !last.isRoutine() || (request != null && request.isWork());
  }

  /** Equal for rows of one name from the same code, and for replies of one name to those. */
  long way() {
    return request == null
        ? last.kind()
        : Hash64.combine(
            Hash64.combine(last.kind(), request.way()),
            Patterns.withoutDigits(request.last.effect().shown()));
  }

  /** Its first bytes, one character for each. */
  String head() {
    return bytes.toString();
  }

  /** Its bytes as they are compared, with all fractions at one width. */
  String content() {
    return sizeBytes > COMPARED_MAX
        ? "%s %016x".formatted(bytes, restHash)
        : FRACTION
            .matcher(bytes)
            .replaceAll(one -> one.group() + "x".repeat(FRACTION_WIDTH - one.group().length()));
  }

  /** The size of what its content has only a hash of. */
  long restBytes() {
    return sizeBytes - bytes.length();
  }

  /** Its name without ids, and so without what differs between two starts. */
  String plainName() {
    return Patterns.withoutIds(Masking.masked(last.nameAlone()), "N");
  }

  /** Whether the story itself has sent it. */
  boolean isOwn() {
    return RunsStories.isOwn(last.sender().entry());
  }

  /** Whether it lies between an attempt and the end of the next settling. */
  boolean isActing() {
    return setting.phase().isActing();
  }

  /** The end of its reply, or else its own. */
  long lastNanos() {
    return reply().orElse(this).last.timeNanos();
  }
}
