package dev.cascade.os.fs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.jvm.disk.NativeRegion;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.os.fs.OpenFile.Flag;
import dev.cascade.random.RandomStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The states that a crash can leave: all that ext4 allows in these cases, and no other. */
class VolumeTest {
  /** The rarest state has a chance of 1/32, and so occurs but for (31/32)^400. */
  private static final int SEEDS = 400;

  /** In scripts and states a letter stands for a sector, and "_" for one of zeros. */
  private static final int SECTOR = 512;

  private static final class Machine implements FileTree.Host, FileTree.Mounts {
    final Volume volume = new Volume(0, 0);
    final FileTree tree = new FileTree(volume, this, this);
    final Mappings mappings = new Mappings(volume, NativeRegion::new);
    long nowNanos;
    long address;

    @Override
    public void change(String path, Supplier<String> bytes, Runnable change) {
      change.run();
    }

    @Override
    public long freeBytes(long neededBytes) {
      return Long.MAX_VALUE;
    }

    @Override
    public boolean covers(String path) {
      return false;
    }

    @Override
    public @Nullable Inode find(String path) {
      return null;
    }

    OpenFile open(String path) {
      return tree.open(path, EnumSet.of(Flag.CREAT, Flag.RDWR), 0666);
    }

    static long bytes(String sectors) {
      return Long.parseLong(sectors) * SECTOR;
    }

    void run(String[] words) {
      switch (words[0]) {
        case "write" ->
            open(words[1])
                .write(
                    bytes(words[2]),
                    words[3].replaceAll(".", "$0".repeat(SECTOR)).getBytes(StandardCharsets.UTF_8));
        case "resize" -> open(words[1]).resize(bytes(words[2]));
        case "close" -> open(words[1]).close();
        case "rename" -> tree.rename(words[1], words[2]);
        case "exchange" -> tree.exchange(words[1], words[2]);
        case "delete" -> tree.remove(words[1], false);
        case "fsync", "fdatasync" ->
            tree.open(words[1], EnumSet.noneOf(Flag.class), 0)
                .sync(words[0].equals("fsync"))
                .orElseThrow()
                .finish()
                .run();
        case "map" ->
            address = mappings.map(tree.find(words[1]), 0, tree.find(words[1]).size(), true, true);
        case "store" ->
            Internals.UNSAFE.setMemory(null, address + bytes(words[1]), SECTOR, (byte) 'm');
        case "msync" -> mappings.sync(address, SECTOR).orElseThrow().finish().run();
        case "slow" -> volume.slow(TimeUnit.SECONDS.toNanos(Long.parseLong(words[1])), nowNanos);
        case "wait" -> nowNanos += TimeUnit.SECONDS.toNanos(Long.parseLong(words[1]));
        default -> throw new IllegalArgumentException(words[0]);
      }
      volume.advance(nowNanos, nowNanos);
    }

    String state() {
      return tree.find("/").names().stream()
          .sorted()
          .map(name -> name + "=" + content(name))
          .collect(Collectors.joining(",", "(", ")"));
    }

    String content(String name) {
      byte[] data = open(name).read(0, Integer.MAX_VALUE);
      return IntStream.range(0, data.length / SECTOR)
          .mapToObj(i -> Character.toString(data[i * SECTOR]))
          .collect(Collectors.joining())
          .replace('\0', '_');
    }
  }

  @ParameterizedTest
  @CsvSource({"8, true", "9, false"})
  void refusesCrashBeforeAForcedCommitCouldEnd(String seconds, boolean isRefused) {
    Machine machine = new Machine();
    for (String step :
        ("slow 9; " + "close a; delete a; ".repeat(9000) + "wait " + seconds).split("; ", -1)) {
      machine.run(step.split(" ", -1));
    }
    machine.volume.crash(RandomStream.of(1), machine.nowNanos);
    assertThat(machine.volume.refusal() != null).isEqualTo(isRefused);
  }

  /** Issue 86: each cut visited all unsynced writes, so that the commit seemed to be stuck. */
  @Test
  void storesIntoAMappingCountOnceItsFileHasAName() {
    Machine machine = new Machine();
    OpenFile file = machine.tree.openNameless(machine.volume.root, EnumSet.of(Flag.RDWR), 0666);
    machine.mappings.map(file.node, 0, 1, true, true);

    assertThat(machine.volume.hasMappedForStores()).isFalse();
    machine.tree.link(file.node, "/named");
    assertThat(machine.volume.hasMappedForStores()).isTrue();
  }

  @Test
  void commitsAFullJournalOfCuts() {
    Machine machine = new Machine();
    OpenFile file = machine.open("a");
    for (int round = 0; round <= 20_000; round++) {
      file.write(0, new byte[] {(byte) round});
      file.write(1, new byte[] {1, 2});
      file.resize(2);
      machine.volume.advance(0, 0);
    }
    machine.run(new String[] {"fsync", "a"});
    machine.volume.crash(RandomStream.of(1), 0);

    assertThat(machine.open("a").read(0, 3)).containsExactly((byte) 20_000, (byte) 1);
    assertThat(machine.volume.unsyncedBytes).isZero();
  }

  /** Each script begins with the safe file a=oo. */
  @Tag("incident")
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      appends keep their order | write a 2 x; write a 3 y | (a=oo) (a=oox) (a=ooxy)
      an append tears at a block | write a 2 xxxxxxy | (a=oo) (a=ooxxxxxx) (a=ooxxxxxxy)
      an overwrite tears at any sector | write a 0 xy | (a=oo) (a=xo) (a=oy) (a=xy)
      a new file may be empty | write b 0 x | (a=oo) (a=oo,b=) (a=oo,b=x)
      its sync covers its name | write b 0 x; fdatasync b | (a=oo,b=x)
      a folder's sync covers no data | write b 0 x; fsync / | (a=oo,b=) (a=oo,b=x)
      names keep their order | close b; delete a | (a=oo) (a=oo,b=) (b=)
      fsync commits other names | close b; write a 0 x; fsync a | (a=xo,b=)
      fdatasync in place does not | close b; write a 0 x; fdatasync a | (a=xo) (a=xo,b=)
      nor does a clean file's fsync | close b; fsync a | (a=oo) (a=oo,b=)
      a replacing rename has its data | write b 0 x; rename b a; fsync / | (a=x)
      but may be lost | write b 0 x; fsync b; rename b a | (a=oo,b=x) (a=x)
      another rename has not | write b 0 x; rename b c; fsync / | (a=oo,c=) (a=oo,c=x)
      nor has an exchange, which is atomic | write b 0 x; exchange b a | (a=oo) (a=oo,b=) (a=oo,b=x) (a=,b=oo) (a=x,b=oo)
      a rewritten file may be empty | resize a 0; write a 0 x; close a | (a=oo) (a=) (a=x)
      until the next commit | resize a 0; write a 0 x; close a; wait 5 | (a=x)
      cut data stays away | write a 1 x; resize a 1; resize a 2; fsync a | (a=o_)
      a cut keeps the order of writes | write a 0 x; write a 0 yyy; resize a 2; fsync a | (a=yy)
      and spares later ones | write a 0 xxx; resize a 1; write a 2 y; fsync a | (a=x_y)
      names are young for 5 s | delete a; wait 4 | (a=oo) ()
      and then safe | delete a; wait 5 | ()
      data is young for 30 s | write a 2 x; wait 29 | (a=oo) (a=oox)
      its writeback needs a commit | wait 1; write a 2 x; wait 35 | (a=oo) (a=oox)
      so it is safe after 40 s | wait 1; write a 2 x; wait 40 | (a=oox)
      but a later write is not | write a 2 x; wait 31; write a 3 y; wait 9 | (a=oox) (a=ooxy)
      a stall holds data back | write a 2 x; slow 99; wait 90 | (a=oo) (a=oox)
      and names | slow 99; delete a; wait 90 | (a=oo) ()
      until it ends | slow 99; write b 0 x; wait 90; slow 0 | (a=oo,b=x)
      it undoes nothing | write a 2 x; wait 40; slow 99 | (a=oox)
      a slow commit covers its start | slow 9; close b; wait 6; delete a; wait 9 | (a=oo,b=) (b=)
      stores are young too | map a; store 0; wait 29 | (a=oo) (a=mo)
      and age too | map a; store 0; wait 40 | (a=mo)
      fsync covers stores | map a; store 0; fsync a | (a=mo)
      msync covers its range | resize a 9; map a; store 0; store 8; msync | (a=mo_______) (a=mo______m)
      """)
  void crashLeavesExactlyTheseStates(String rule, String script, String states) {
    Set<String> found = new TreeSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      Machine machine = new Machine();
      for (String step : ("write a 0 oo; fsync a; " + script).split("; ", -1)) {
        machine.run(step.split(" ", -1));
      }
      machine.volume.crash(RandomStream.of(seed), machine.nowNanos);
      machine.mappings.close();
      found.add(machine.state());
      assertThat(machine.volume.crash(RandomStream.of(seed), machine.nowNanos)).isEmpty();
    }

    assertThat(found).as(rule).containsExactlyInAnyOrder(states.split(" ", -1));
  }
}
