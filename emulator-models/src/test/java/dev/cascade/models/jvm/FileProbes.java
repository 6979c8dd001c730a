package dev.cascade.models.jvm;

import static java.nio.channels.FileChannel.MapMode.READ_WRITE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.logging.FileHandler;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Small programs that use the files of an emulated host. They must never run really. */
final class FileProbes {
  private FileProbes() {}

  static FileChannel open(String path) throws IOException {
    return FileChannel.open(Path.of(path), CREATE, READ, WRITE);
  }

  static String outcome(Callable<?> call) {
    try {
      return String.valueOf(call.call());
    } catch (Exception failure) {
      return failure.toString();
    }
  }

  @Gives("true")
  public static Object nameBeyondAscii() throws IOException {
    return Files.createFile(Path.of("é")).toFile().exists();
  }

  @Gives("[[dev, etc, root, tmp, var], /a, /a, /tmp, /tmp, root, ext4]")
  public static Object newHost() throws IOException {
    return List.of(
        new TreeSet<>(List.of(new File(".").list())),
        new File("a").getAbsolutePath(),
        Path.of("a").toAbsolutePath(),
        Files.createTempDirectory("a").getParent(),
        File.createTempFile("abc", "").getParent(),
        Files.getOwner(Path.of("/tmp")),
        Files.getFileStore(Path.of("/tmp")).type());
  }

  @Gives("[3, 103, 3]")
  public static Object subclassOfRandomAccessFile() throws Exception {
    try (var file =
        new RandomAccessFile("a", "rw") {
          @Override
          public long length() throws IOException {
            return 100 + super.length();
          }
        }) {
      file.writeBytes("abc");
      Callable<Long> reference = file::getFilePointer;
      return List.of(file.getFilePointer(), file.length(), reference.call());
    }
  }

  @Gives("[5, 5]")
  public static Object asynchronousChannel() throws Exception {
    try (var channel = AsynchronousFileChannel.open(Path.of("a"), CREATE, READ, WRITE)) {
      channel.lock().get().release();
      return List.of(
          channel.write(ByteBuffer.allocate(5), 0).get(),
          channel.read(ByteBuffer.allocate(9), 0).get());
    }
  }

  /** All hosts have the same path, inode and time, and leave their file open. */
  @Gives("[true, true, true]")
  public static Object zipFilesOfItsOwn() throws IOException {
    URI uri = URI.create("jar:file:/a.zip");
    try (var zip = FileSystems.newFileSystem(uri, Map.of("create", "true"))) {
      Files.writeString(zip.getPath(Driver.host()), "x");
    }
    new File("a.zip").setLastModified(0);
    return List.of(
        new ZipFile("a.zip").getEntry(Driver.host()) != null,
        URI.create(uri + "!/" + Driver.host()).toURL().openStream().read() == 'x',
        Files.exists(FileSystems.newFileSystem(uri, Map.of()).getPath(Driver.host())));
  }

  @Gives("[java.nio.channels.OverlappingFileLockException, true]")
  public static Object locks() throws IOException {
    FileLock held = open("a").lock();
    String second = outcome(open("a")::tryLock);
    held.release();
    return List.of(second, open("a").tryLock().isValid());
  }

  @Gives("[7, 7, 9, 1]")
  public static Object mappingsAgreeWithTheirFile() throws IOException {
    FileChannel file = open("a");
    MappedByteBuffer small = file.map(READ_WRITE, 0, 10);
    MappedByteBuffer large = file.map(READ_WRITE, 0, 10 << 20).load();
    small.put(0, (byte) 7);
    large.put(9 << 20, (byte) 1);
    file.write(ByteBuffer.wrap(new byte[] {9}), 1);
    byte[] all = Files.readAllBytes(Path.of("a"));
    return List.of(large.get(0), all[0], small.get(1), all[9 << 20]);
  }

  @Gives("[1099511627777, 4096]")
  public static Object sparseFile() throws IOException {
    long free = new File("/").getFreeSpace();
    open("a").write(ByteBuffer.allocate(1), 1L << 40);
    return List.of(new File("a").length(), free - new File("/").getFreeSpace());
  }

  @Gives("[0, 2, 5]")
  public static Object times() throws Exception {
    Instant start = Instant.now();
    Path file = Files.createFile(Path.of("a"));
    Thread.sleep(2000);
    Files.writeString(file, "x");
    Thread.sleep(3000);
    Files.readString(file);
    BasicFileAttributes all = Files.readAttributes(file, BasicFileAttributes.class);
    return Stream.of(
            Files.getLastModifiedTime(Path.of("/")), all.lastModifiedTime(), all.lastAccessTime())
        .map(time -> Duration.between(start, time.toInstant()).toSeconds())
        .toList();
  }

  @Gives("[0, 0, false, false, false]")
  public static Object devices() throws IOException {
    try (InputStream random = new FileInputStream("/dev/urandom");
        InputStream zero = Files.newInputStream(Path.of("/dev/zero"))) {
      return List.of(
          Files.readAllBytes(Files.writeString(Path.of("/dev/null"), "x")).length,
          zero.read(),
          Arrays.equals(random.readNBytes(8), random.readNBytes(8)),
          new File("/proc/self").exists(),
          new File("/sys").exists());
    }
  }

  @Gives("[true, Europe/Oslo, 2, true, 202]")
  public static Object filesOfTheJdkAndTheClassPath() throws Exception {
    return List.of(
        Files.readString(Path.of(System.getProperty("java.home"), "release"))
            .contains("JAVA_VERSION"),
        ZoneId.of("Europe/Oslo"),
        Currency.getInstance("EUR").getDefaultFractionDigits(),
        Files.size(Path.of(URI.create("jrt:/java.base/java/lang/Object.class"))) > 0,
        Test.class.getResource("Test.class").openStream().read());
  }

  @Gives("true")
  public static Object transferToASocket() throws Exception {
    byte[] data = new byte[300_000];
    new Random(1).nextBytes(data);
    Files.write(Path.of("a"), data);
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        SocketChannel client = SocketChannel.open(server.getLocalSocketAddress())) {
      Future<byte[]> received =
          Executors.newSingleThreadExecutor()
              .submit(() -> server.accept().getInputStream().readNBytes(data.length));
      client.configureBlocking(false);
      for (long sent = 0; sent < data.length; Thread.sleep(1)) {
        sent += open("a").transferTo(sent, data.length, client);
      }
      return Arrays.equals(received.get(), data);
    }
  }

  @Gives("[7, true]")
  public static Object unmapping() throws Exception {
    long free = new File("/").getFreeSpace();
    Field unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
    unsafe.setAccessible(true);
    try (FileChannel file = open("a")) {
      unsafe
          .getType()
          .getMethod("invokeCleaner", ByteBuffer.class)
          .invoke(unsafe.get(null), file.map(READ_WRITE, 0, 1).put((byte) 7));
    }
    return List.of(
        Files.readAllBytes(Path.of("a"))[0],
        new File("a").delete() && free == new File("/").getFreeSpace());
  }

  @Gives("[a.log, a.log.lck]")
  public static Object logFile() throws IOException {
    new FileHandler("/tmp/a.log").flush();
    return new TreeSet<>(List.of(new File("/tmp").list()));
  }

  @Gives("[true, false]")
  public static Object closedStandardStream() throws IOException {
    boolean wasOpen = FileDescriptor.err.valid();
    new FileOutputStream(FileDescriptor.err).close();
    return List.of(wasOpen, FileDescriptor.err.valid());
  }

  @Gives("true")
  public static Object contentTypesOfItsOwn() throws IOException {
    Files.writeString(Path.of("/etc/mime.types"), "text/" + Driver.host() + " own");
    return ("text/" + Driver.host()).equals(Files.probeContentType(Path.of("a.own")));
  }

  @Gives("[3, 3, 3]")
  public static Object transferToAnAppendingFile() throws IOException {
    Files.writeString(Path.of("a"), "abc");
    try (FileOutputStream out = new FileOutputStream("b", true)) {
      return List.of(
          open("a").transferTo(0, 9, out.getChannel()),
          out.getChannel().position(),
          new File("b").length());
    }
  }
}
