package dev.cascade.models.jvm;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Makes seeded file calls in a folder. Links only point downwards, so no path leaves it. */
final class RandomFileCalls {
  private static final int OPEN_MAX = 4;
  private static final int CALLS_PER_FOLDER = 250;
  private static final String TOO_LONG = "n".repeat(256);

  private final Random random;
  private final Path root;
  private final List<RandomAccessFile> files = new ArrayList<>();
  private final List<FileChannel> channels = new ArrayList<>();

  private RandomFileCalls(Path root, long seed) {
    this.root = root;
    this.random = new Random(seed);
  }

  public static void main(String[] arguments) throws IOException {
    answers(Path.of("/tmp"), Integer.parseInt(arguments[0]))
        .forEach(line -> System.out.println("result: " + line));
  }

  static List<String> answers(Path folder, int count) throws IOException {
    List<String> answers = new ArrayList<>();
    for (int seed = 0; answers.size() < count; seed++) {
      RandomFileCalls calls =
          new RandomFileCalls(Files.createDirectory(folder.resolve("seed" + seed)), seed);
      calls.open(calls.root.resolve("a"), "rw");
      for (int i = 0; i < CALLS_PER_FOLDER; i++) {
        answers.add(calls.next().replace(folder.toString(), "").replace(TOO_LONG, "long"));
      }
      for (FileChannel channel : calls.channels) {
        channel.close();
      }
    }
    return answers;
  }

  private String next() {
    int call = random.nextInt(48);
    Path one = root.resolve(name());
    Path other = root.resolve(random.nextInt(20) == 0 ? "b/../" + name() : name());
    Object answer;
    try {
      answer =
          call < 16
              ? onOpenFile(call)
              : call < 28 ? onFile(call, one.toFile(), other.toFile()) : onPath(call, one, other);
    } catch (IOException | IllegalStateException | IllegalArgumentException failure) {
      answer = failure;
    }
    return call + " " + one + " " + other + ": " + answer;
  }

  private String name() {
    String name = random.nextInt(100) == 0 ? TOO_LONG : pick(List.of("a", "b", "c", "d"));
    return random.nextInt(4) == 0 ? name + "/" + name() : name;
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private int amount() {
    return pick(List.of(0, 4096, random.nextInt(100), random.nextInt(20_000)));
  }

  private byte[] data() {
    byte[] data = new byte[amount()];
    if (random.nextInt(5) > 0) {
      random.nextBytes(data);
    }
    return data;
  }

  private boolean open(Path path, String mode) throws IOException {
    RandomAccessFile file = new RandomAccessFile(path.toFile(), mode);
    files.add(file);
    if (files.size() > 2) {
      files.remove(0);
    }
    return keep(file.getChannel());
  }

  private boolean keep(FileChannel channel) throws IOException {
    if (channels.size() == OPEN_MAX) {
      channels.remove(0).close();
    }
    return channels.add(channel);
  }

  private Object onOpenFile(int call) throws IOException {
    RandomAccessFile file = pick(files);
    FileChannel channel = pick(channels);
    byte[] data = data();
    ByteBuffer buffer = ByteBuffer.wrap(data);
    long answer = 0;
    switch (call) {
      case 0 -> file.write(data);
      case 1 -> answer = file.read(data) + 1000L * file.read();
      case 2 -> file.seek(amount());
      case 3 -> file.setLength(amount());
      case 4 -> answer = file.getFilePointer() + 100_000 * file.length();
      case 5 -> answer = channel.write(buffer);
      case 6 -> answer = channel.write(buffer, amount());
      case 7 -> answer = channel.read(buffer, amount());
      case 8 -> answer = channel.read(new ByteBuffer[] {ByteBuffer.allocate(3), buffer});
      case 9 -> answer = channel.write(new ByteBuffer[] {buffer, ByteBuffer.wrap(data())});
      case 10 -> channel.truncate(amount());
      case 11 -> channel.position(amount()).force(random.nextBoolean());
      case 12 ->
          channel
              .map(
                  pick(List.of(FileChannel.MapMode.READ_WRITE, FileChannel.MapMode.PRIVATE)),
                  amount(),
                  data.length)
              .put(data);
      case 13 -> channel.map(FileChannel.MapMode.READ_ONLY, amount(), data.length).get(data);
      case 14 -> channel.lock(amount(), 1, random.nextBoolean()).release();
      default -> {
        try (FileChannel copy = new RandomAccessFile(root + "/copy", "rw").getChannel()) {
          answer =
              channel.transferTo(amount(), amount(), copy)
                  + channel.transferFrom(copy.position(0), 0, amount());
        }
      }
    }
    return List.of(answer, Arrays.hashCode(data), channel.position(), channel.size());
  }

  private Object onFile(int call, File one, File other) throws IOException {
    return switch (call) {
      case 16, 17 -> open(one.toPath(), pick(List.of("r", "rw", "rw", "rwd")));
      case 18 -> one.createNewFile();
      case 19 -> one.mkdirs();
      case 20, 21 -> one.delete();
      case 22 -> one.renameTo(other);
      case 23 -> other.getCanonicalPath();
      case 24 ->
          List.of(
              one.exists(), one.isDirectory(), one.canWrite(), one.isFile() ? one.length() : -1);
      case 25 -> Stream.ofNullable(one.list()).map(names -> new TreeSet<>(List.of(names))).toList();
      case 26 -> {
        try (FileOutputStream out = new FileOutputStream(one, random.nextBoolean())) {
          out.write(data());
          out.write(call);
          yield out.getChannel().position();
        }
      }
      default -> {
        try (FileInputStream in = new FileInputStream(one)) {
          yield List.of(
              in.available(), in.skip(amount()), in.read(), Arrays.hashCode(in.readAllBytes()));
        }
      }
    };
  }

  private Object onPath(int call, Path one, Path other) throws IOException {
    return switch (call) {
      case 28, 29 -> {
        Set<OpenOption> options = new LinkedHashSet<>(List.of(StandardOpenOption.values()));
        options.add(NOFOLLOW_LINKS);
        options.removeIf(option -> random.nextInt(3) > 0);
        // The size of a folder differs between real file systems.
        yield !Files.isDirectory(one) && keep(FileChannel.open(one, options));
      }
      case 30 -> Files.write(one, data());
      case 31 -> Arrays.hashCode(Files.readAllBytes(other));
      case 32 -> Files.createDirectory(one);
      case 33 -> Files.createDirectories(one);
      case 34 -> Files.deleteIfExists(one);
      case 35 -> Files.move(one, other);
      case 36 -> Files.move(one, other, StandardCopyOption.ATOMIC_MOVE);
      case 37 -> Files.move(one, other, StandardCopyOption.REPLACE_EXISTING);
      case 38 ->
          Files.copy(
              one,
              other,
              pick(
                  List.<CopyOption>of(
                      StandardCopyOption.REPLACE_EXISTING,
                      StandardCopyOption.COPY_ATTRIBUTES,
                      NOFOLLOW_LINKS)));
      case 39 -> Files.getAttribute(Files.createLink(one, other), "unix:nlink", NOFOLLOW_LINKS);
      case 40 -> Files.createSymbolicLink(one, Path.of(name()));
      case 41 -> Files.readSymbolicLink(one);
      case 42 -> other.toRealPath();
      case 43 -> Files.isSameFile(one, other);
      case 44 ->
          Files.getLastModifiedTime(Files.setLastModifiedTime(one, FileTime.fromMillis(amount())));
      case 45 ->
          PosixFilePermissions.toString(
              Files.getPosixFilePermissions(
                  Files.setPosixFilePermissions(
                      one, PosixFilePermissions.fromString("rwxr-----"))));
      case 46 ->
          List.of(
              Files.exists(one),
              Files.notExists(one),
              Files.isRegularFile(one),
              Files.isExecutable(one));
      default -> {
        try (Stream<Path> all = random.nextBoolean() ? Files.list(one) : Files.walk(root)) {
          yield all.sorted().toList();
        }
      }
    };
  }
}
