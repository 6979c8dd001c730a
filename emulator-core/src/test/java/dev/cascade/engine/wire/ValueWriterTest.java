package dev.cascade.engine.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.cascade.mesh.InBytes;
import dev.cascade.mesh.OutBytes;
import dev.cascade.node.Address;
import dev.cascade.node.ImmutableValue;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ValueWriterTest {
  private enum Color implements WireMessage {
    RED,
    GREEN {}
  }

  private record Node(
      String name,
      @Nullable Address owner,
      long count,
      Color color,
      List<Node> children,
      Map<String, Node> named,
      Optional<Duration> timeout,
      Set<Double> weights,
      SortedMap<String, Integer> sorted)
      implements WireMessage {}

  private record Box<T>(T content) {}

  private record Words(Box<List<String>> box) implements WireMessage {}

  private record Endpoints(List<Address> addresses) implements WireMessage {}

  private record Changing(Box<int[]> numbers, Box<byte[]> bytes, List<Counter> counters)
      implements WireMessage {}

  private record Twice(List<Long> typed, List<Object> untyped) implements WireMessage {}

  private record Hidden(String shown, @JsonIgnore int hidden) implements WireMessage {}

  private record Rumors(List<Rumor> rumors) implements WireMessage {}

  private static final class Counter {
    @JsonProperty int count;
  }

  @ImmutableValue
  private static final class Rumor {
    final String text;
    int writes;

    record Form(String text) {}

    Rumor(String text) {
      this.text = text;
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Rumor of(Form form) {
      return new Rumor(form.text());
    }

    @JsonValue
    Form form() {
      writes++;
      return new Form(text);
    }
  }

  @JsonDeserialize(as = Derived.class)
  private static class Base {
    @JsonProperty int first;
  }

  private static final class Derived extends Base {
    @JsonProperty int second;
  }

  private record OfBase(Base value) implements WireMessage {}

  private record Sorted(List<String> words) implements WireMessage {
    Sorted {
      Collections.sort(words);
      words = List.copyOf(words);
    }
  }

  private static final class Key {
    private final String text;

    Key(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }
  }

  private record Keyed(Map<Key, Long> counts) implements WireMessage {}

  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  private static final class Peer {
    @JsonProperty int term;
  }

  private record Peers(List<Peer> all, Peer leader) implements WireMessage {}

  private record Chain(Optional<Chain> next) implements WireMessage {}

  private final OutBytes out = new OutBytes();
  private ValueWriter writer = new ValueWriter(out);
  private ValueReader reader = new ValueReader();
  private int lastBytes;

  @SuppressWarnings("unchecked") // it is read as the type that was written
  private <M extends WireMessage> M cross(M message) {
    writer.begin();
    writer.message(message);
    lastBytes = out.size();
    InBytes in = new InBytes(out.take());
    reader.begin(in);
    M read = (M) reader.message();
    assertThat(in.hasMore()).isFalse();
    return read;
  }

  private static Words words(List<String> words) {
    return new Words(new Box<>(words));
  }

  @Test
  void immutableValueCrossesOnce() {
    Words words = words(List.copyOf(Collections.nCopies(1_000, "word")));
    Words first = cross(words);

    assertThat(first).isEqualTo(words);
    assertThat(cross(new Words(words.box())).box()).isSameAs(first.box());
    assertThat(lastBytes).isEqualTo(4);
  }

  @Test
  void newListOfKnownValuesTakesTwoBytesForEach() {
    List<Address> addresses = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      addresses.add(Address.of("node-" + i, "a-pod/its-process"));
    }
    cross(new Endpoints(addresses));
    Collections.reverse(addresses);

    assertThat(cross(new Endpoints(addresses)).addresses()).isEqualTo(addresses);
    assertThat(lastBytes).isLessThan(2 * addresses.size());
  }

  @Test
  void valueWithItsOwnWireFormIsConvertedOnce() {
    Rumor rumor = new Rumor("alive");
    cross(new Rumors(List.of(rumor)));

    assertThat(cross(new Rumors(List.of(rumor))).rumors().get(0).text).isEqualTo("alive");
    assertThat(rumor.writes).isEqualTo(1);
  }

  @Test
  void changedArraysAndFieldsArrive() {
    Changing sent =
        new Changing(new Box<>(new int[1]), new Box<>(new byte[1]), List.of(new Counter()));
    cross(sent);
    sent.numbers().content()[0] = 1;
    sent.bytes().content()[0] = 2;
    sent.counters().get(0).count = 3;

    Changing read = cross(sent);

    assertThat(read.numbers().content()).containsExactly(1);
    assertThat(read.bytes().content()).containsExactly(2);
    assertThat(read.counters().get(0).count).isEqualTo(3);
  }

  @Test
  void receiversShareNoMutableList() {
    Words words = words(new ArrayList<>(List.of("a")));
    cross(words).box().content().clear();

    assertThat(cross(words)).isEqualTo(words);
  }

  @Test
  void viewIsANumberUntilItsContentChanges() {
    List<String> behind = new ArrayList<>(List.of("a"));
    Words words = words(Collections.unmodifiableList(behind));
    Words first = cross(words);
    assertThat(cross(words).box()).isSameAs(first.box());

    behind.set(0, "b");

    assertThat(cross(words).box().content()).containsExactly("b");
  }

  @Test
  void objectIsReadAsEachOfItsDeclaredTypes() {
    List<Long> one = List.of(1L);
    cross(new Twice(List.of(), List.copyOf(one)));

    assertThat(cross(new Twice(one, List.of())).typed()).containsExactly(1L);
  }

  @Test
  void jacksonsAnnotationsApply() {
    assertThat(cross(new Hidden("a", 1))).isEqualTo(new Hidden("a", 0));
  }

  @Test
  void subclassKeepsItsFields() {
    Derived sent = new Derived();
    sent.first = 1;
    sent.second = 2;

    Derived read = (Derived) cross(new OfBase(sent)).value();

    assertThat(List.of(read.first, read.second)).containsExactly(1, 2);
  }

  @Test
  void constructorMaySortItsList() {
    assertThat(cross(new Sorted(new ArrayList<>(List.of("b", "a")))).words())
        .containsExactly("a", "b");
  }

  @Test
  void mapKeyCrossesAsItsText() {
    assertThat(cross(new Keyed(Map.of(new Key("a"), 1L))).counts()).hasToString("{a=1}");
  }

  @Test
  void objectIdsHoldInAWholeMessage() {
    Peer peer = new Peer();
    peer.term = 3;

    Peers read = cross(new Peers(List.of(peer), peer));

    assertThat(read.leader()).isSameAs(read.all().get(0));
    assertThat(read.leader().term).isEqualTo(3);
  }

  @Test
  void sublistIsNotKept() {
    Words words = words(List.of("a", "b", "c").subList(0, 1));
    Words first = cross(words);

    assertThat(cross(words).box()).isEqualTo(first.box()).isNotSameAs(first.box());
  }

  @Test
  void optionalIsNoLevelOfNesting() {
    Chain chain = new Chain(Optional.empty());
    for (int i = 0; i < 510; i++) {
      chain = new Chain(Optional.of(chain));
    }

    assertThat(cross(chain).next()).isPresent();
  }

  @Test
  void enumIsAMessage() {
    assertThat(cross(Color.GREEN)).isEqualTo(Color.GREEN);
  }

  @Test
  void laneGoesOnAfterAMessageThatCannotBeWritten() {
    List<Long> numbers = List.of(1L);
    assertThatThrownBy(() -> cross(new Twice(numbers, List.of(new Object()))))
        .hasMessageContaining("cannot cross hosts");
    writer.discard();

    assertThat(cross(new Twice(numbers, List.of())).typed()).isEqualTo(numbers);
  }

  @Test
  void cycleIsRefused() {
    Node node =
        new Node(
            "",
            null,
            0,
            Color.RED,
            new ArrayList<>(),
            Map.of(),
            Optional.empty(),
            Set.of(),
            new TreeMap<>());
    node.children().add(node);

    assertThatThrownBy(() -> cross(node)).hasMessageContaining("Maybe it contains itself?");
  }

  @Test
  void tableThatIsFullOfBytesIsEmptiedAndUsedAgain() {
    writer = new ValueWriter(out, 1_000, 250);
    List<String> hundred = Collections.nCopies(100, "word");
    Words words = words(List.copyOf(hundred));
    cross(words);
    cross(words(List.copyOf(hundred)));
    cross(words(List.copyOf(hundred)));

    cross(words);
    assertThat(lastBytes).isGreaterThan(100);
    cross(words);
    assertThat(lastBytes).isEqualTo(4);
  }

  @Test
  void generatedMessagesArriveUnchangedWithTablesOfAnySize() {
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      int entriesMax = 1 << random.nextInt(11);
      writer = new ValueWriter(out, entriesMax, 16 << random.nextInt(11));
      reader = new ValueReader();
      Generator generator = new Generator(random);
      for (int i = 0; i < 60; i++) {
        Node node = generator.node(2);

        // The text also shows the order of maps and sets.
        assertThat(cross(node)).as("seed %d, message %d", seed, i).hasToString(node.toString());
        assertThat(reader.entries()).as("seed %d", seed).isLessThanOrEqualTo(entriesMax);

        generator.changeSomething();
      }
    }
  }

  /** Makes trees that share their branches, and changes those that can be changed. */
  private static final class Generator {
    private final Random random;
    private final Map<Integer, List<Node>> byHeight = new TreeMap<>();
    private final List<Runnable> changes = new ArrayList<>();

    Generator(Random random) {
      this.random = random;
    }

    void changeSomething() {
      changes.get(random.nextInt(changes.size())).run();
    }

    Node node(int height) {
      List<Node> earlier = byHeight.computeIfAbsent(height, unused -> new ArrayList<>());
      if (!earlier.isEmpty() && random.nextInt(3) > 0) {
        return earlier.get(random.nextInt(earlier.size()));
      }
      List<Node> children = new ArrayList<>();
      Map<String, Node> named = new LinkedHashMap<>();
      for (int left = height == 0 ? 0 : random.nextInt(3); left > 0; left--) {
        children.add(node(height - 1));
        named.put(name(), node(height - 1));
      }
      SortedMap<String, Integer> sorted = new TreeMap<>();
      changes.add(() -> Collections.reverse(children));
      changes.add(named::clear);
      changes.add(() -> sorted.put("key", random.nextInt(2)));
      Node node =
          new Node(
              name(),
              random.nextBoolean() ? null : Address.of("host", "p" + random.nextInt(20)),
              random.nextLong() >> random.nextInt(64),
              random.nextBoolean() ? Color.RED : Color.GREEN,
              wrapped(children),
              Collections.unmodifiableMap(named),
              random.nextBoolean()
                  ? Optional.empty()
                  : Optional.of(Duration.ofNanos(random.nextLong())),
              Set.of(random.nextDouble(), Double.NaN, -0.0),
              Collections.unmodifiableSortedMap(sorted));
      earlier.add(node);
      return node;
    }

    private List<Node> wrapped(List<Node> nodes) {
      return switch (random.nextInt(5)) {
        case 0 -> nodes;
        case 1 -> Collections.unmodifiableList(nodes);
        default -> List.copyOf(nodes);
      };
    }

    private String name() {
      return random.nextBoolean()
          ? "host/p" + random.nextInt(20)
          : String.valueOf((char) random.nextInt()).repeat(random.nextInt(9));
    }
  }
}
