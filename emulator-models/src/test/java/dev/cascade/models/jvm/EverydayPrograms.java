package dev.cascade.models.jvm;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Small programs with the bugs of everyday services, and their mended twins. */
final class EverydayPrograms {
  private static final int PORT = 7000;
  private static final AtomicInteger STOCK = new AtomicInteger(1);
  private static final Object[] ACCOUNTS = {new Object(), new Object()};
  private static final Map<Long, String> SEATS = new ConcurrentHashMap<>();
  private static final Set<String> PAID = ConcurrentHashMap.newKeySet();
  private static volatile @Nullable Object instance;
  private static long token;
  private static long newestToken;
  private static long leasedUntilNanos;

  private EverydayPrograms() {}

  private interface Task {
    void run() throws Exception;
  }

  /** A program that runs one of the methods below. */
  static JvmProgram program(String name, int hosts, String method) {
    return JvmProgram.of(name, hosts)
        .main(Programs.Main.class, EverydayPrograms.class.getName(), method);
  }

  static JvmProgram server(String method) {
    return program("server", 1, method).waitingForPort(PORT);
  }

  /** Thirty seconds of some programs. */
  static Emulation system(JvmProgram... programs) {
    ScenarioBuilder scenario = Scenario.named("everyday").duration(Duration.ofSeconds(30));
    for (JvmProgram program : programs) {
      scenario = scenario.entry(program.entry());
    }
    return Emulation.of(scenario);
  }

  /** The lines that follow {@code "= "} in the log of a run that must not fail. */
  static List<String> results(RunResult run) {
    org.assertj.core.api.Assertions.assertThat(run.end().failure()).isNull();
    return run.recording().log().stream()
        .filter(line -> line.contains(" = "))
        .map(line -> line.split(" = ", 2)[1])
        .toList();
  }

  private static void repeat(int threads, Task task) {
    for (int i = 0; i < threads; i++) {
      new Thread(
              () -> {
                while (!Driver.isEnding()) {
                  call(task);
                  sleep(ThreadLocalRandom.current().nextInt(1000));
                }
              },
              "request-" + i)
          .start();
    }
  }

  private static void call(Task task) {
    var operation = Driver.invoke("call");
    try {
      task.run();
      operation.ok();
    } catch (Exception failed) {
      operation.unknown();
    }
  }

  private static void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException never) {
      throw new IllegalStateException(never);
    }
  }

  // ---- races

  static void oversell() {
    repeat(
        4,
        () -> {
          if (STOCK.get() > 0) {
            int left = STOCK.decrementAndGet();
            assert left >= 0 : "oversold";
            sleep(100);
            STOCK.incrementAndGet();
          }
        });
  }

  static void sellAtomically() {
    repeat(
        4,
        () -> {
          if (STOCK.compareAndSet(1, 0)) {
            sleep(100);
            int left = STOCK.incrementAndGet();
            assert left == 1 : "oversold";
          }
        });
  }

  static void lockInAnyOrder() {
    repeat(4, () -> transfer(ThreadLocalRandom.current().nextInt(2)));
  }

  static void lockInOneOrder() {
    repeat(4, () -> transfer(0));
  }

  private static void transfer(int first) {
    synchronized (ACCOUNTS[first]) {
      synchronized (ACCOUNTS[1 - first]) {
        token++;
      }
    }
  }

  static void bookAfterALook() {
    repeat(
        4,
        () -> {
          long seat = System.currentTimeMillis() / 1000;
          if (!SEATS.containsKey(seat)) {
            String other = SEATS.put(seat, "sold");
            assert other == null : "sold twice";
          }
        });
  }

  static void bookIfAbsent() {
    repeat(4, () -> SEATS.putIfAbsent(System.currentTimeMillis() / 1000, "sold"));
  }

  static void appendInTwoWrites() {
    repeat(4, EverydayPrograms::append);
  }

  static void appendUnderALock() {
    repeat(
        4,
        () -> {
          synchronized (ACCOUNTS) {
            append();
          }
        });
  }

  private static void append() throws IOException {
    try (FileOutputStream log = new FileOutputStream("/tmp/log", true)) {
      log.write('(');
      log.write(')');
    }
    boolean isMixed = Files.readString(Path.of("/tmp/log")).contains("((");
    assert !isMixed : "records are mixed";
  }

  /** All threads come at 5 s, so only the first visit can race. */
  static void initializeLazily() {
    sleep(5000);
    repeat(
        2,
        () -> {
          if (instance == null) {
            instance = "made";
            int made = STOCK.getAndIncrement();
            assert made == 1 : "made twice";
          }
        });
  }

  // ---- places

  /** Has one kind of place in each method. */
  static final class Places {
    private static final AtomicInteger EARLY = new AtomicInteger();

    static {
      early();
    }

    private final Map<String, String> concurrent = new ConcurrentHashMap<>();
    private final Map<String, String> plain = new TreeMap<>();
    private final Queue<String> queue = new ConcurrentLinkedQueue<>();
    private final List<String> wrapped = Collections.synchronizedList(new ArrayList<>());
    private final Lock lock = new ReentrantLock();
    private final Counter counter = new Counter();
    private int plainField;

    static final class Counter extends AtomicInteger {
      volatile long mark;
    }

    static void early() {
      EARLY.incrementAndGet();
    }

    void block() {
      synchronized (this) {
        plainField++;
      }
    }

    synchronized void method() {
      plainField++;
    }

    void lock() {
      lock.lock();
      try {
        plainField++;
      } finally {
        lock.unlock();
      }
    }

    void subclass() {
      counter.incrementAndGet();
    }

    void volatileField() {
      counter.mark = 1;
    }

    void map() {
      concurrent.merge("a", "b", String::concat);
    }

    void queue() {
      queue.offer("a");
    }

    void wrapper() {
      wrapped.add("a");
    }

    void systemCall() throws IOException {
      Files.writeString(Path.of("/tmp/a"), "a");
    }

    void plainMap() {
      plain.put("a", "b");
    }

    void plainField() {
      plainField++;
    }
  }

  /** Prints how long one call of each takes, at 2 s. */
  static void visitEachPlace() throws IOException {
    sleep(2000);
    long began = System.nanoTime();
    Places all = new Places();
    all.block();
    all.method();
    all.lock();
    all.subclass();
    all.volatileField();
    all.map();
    all.queue();
    all.wrapper();
    all.systemCall();
    all.plainMap();
    all.plainField();
    System.out.println("= " + (System.nanoTime() - began) / 1_000_000 + " ms");
  }

  /** Passes one place twenty times in a row, at 2 s. */
  static void countInALoop() {
    sleep(2000);
    long began = System.nanoTime();
    for (int i = 0; i < 20; i++) {
      STOCK.incrementAndGet();
    }
    System.out.println("= " + (System.nanoTime() - began) / 1_000_000 + " ms");
  }

  static final class PlugInLoader extends ClassLoader {
    @Override
    protected Class<?> findClass(String name) {
      STOCK.incrementAndGet();
      return String.class;
    }
  }

  static void loadAPlugIn() throws ClassNotFoundException {
    sleep(2000);
    System.out.println("= " + new PlugInLoader().loadClass("PlugIn").getSimpleName());
  }

  // ---- servers, which answer each line

  private static void serve(UnaryOperator<String> answer) throws IOException {
    try (ServerSocket port = new ServerSocket(PORT)) {
      while (!port.isClosed()) {
        Socket socket = port.accept();
        new Thread(() -> converse(socket, answer)).start();
      }
    }
  }

  private static void converse(Socket socket, UnaryOperator<String> answer) {
    try (socket) {
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        socket
            .getOutputStream()
            .write((answer.apply(line) + "\n").getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException broken) {
      System.out.println("= server: " + broken.getMessage());
    }
  }

  static void echo() throws IOException {
    serve(
        line -> {
          System.out.println("= server got " + line);
          return "reply to " + line;
        });
  }

  static void chargeEach() throws IOException {
    serve(
        id -> {
          Driver.effect("charged", id);
          return "ok";
        });
  }

  static void chargeOnce() throws IOException {
    serve(
        id -> {
          if (PAID.add(id)) {
            Driver.effect("charged", id);
          }
          return "ok";
        });
  }

  static void store() throws IOException {
    serve(line -> store(line, false));
  }

  static void fencedStore() throws IOException {
    serve(line -> store(line, true));
  }

  /** Gives a lease for two seconds, or takes a write with its token. */
  private static synchronized String store(String line, boolean isFenced) {
    if (line.equals("lease")) {
      if (token > 0 && System.nanoTime() < leasedUntilNanos) {
        return "0";
      }
      leasedUntilNanos = System.nanoTime() + 2_000_000_000;
      return Long.toString(++token);
    }
    long given = Long.parseLong(line);
    assert isFenced || given >= newestToken : "A former holder overwrites its successor.";
    newestToken = Math.max(newestToken, given);
    return "ok";
  }

  /** No start succeeds once the folder is there without its file. It is no driver. */
  static final class CarelessInstaller {
    public static void main(String[] arguments) throws IOException {
      Path version = Path.of("/data/version");
      if (version.getParent().toFile().mkdir()) {
        Files.writeString(version, "1");
      }
      System.out.println(Files.readString(version));
      echo();
    }
  }

  static void installAgain() throws IOException {
    Files.writeString(Files.createDirectories(Path.of("/data")).resolve("version"), "1");
    echo();
  }

  // ---- clients

  /** Keeps one connection, until that fails. */
  private static final class Client {
    private final int timeoutMillis;
    private @Nullable Socket socket;
    private final StringBuilder reply = new StringBuilder();

    Client(int timeoutMillis) {
      this.timeoutMillis = timeoutMillis;
    }

    String ask(String line) throws IOException {
      reply.setLength(0);
      try {
        if (socket == null) {
          socket = new Socket("server-1", PORT);
          socket.setSoTimeout(timeoutMillis);
        }
        socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        for (int next = socket.getInputStream().read();
            next != '\n';
            next = socket.getInputStream().read()) {
          if (next < 0) {
            throw new IOException("end of stream");
          }
          reply.append((char) next);
        }
        return reply.toString();
      } catch (IOException failed) {
        if (socket != null) {
          socket.close();
        }
        socket = null;
        throw failed;
      }
    }
  }

  /** Asks a at 3 s, b at 6 s and c at 15 s, and prints each outcome. */
  static void askThreeTimes() {
    Client client = new Client(4000);
    for (String step : List.of("a3", "b6", "c15")) {
      sleep(1000 * Long.parseLong(step.substring(1)) - System.currentTimeMillis() % 60_000);
      try {
        System.out.println("= " + client.ask(step.substring(0, 1)));
      } catch (IOException failed) {
        System.out.println(
            "= " + failed.getMessage() + (client.reply.isEmpty() ? "" : " after a part"));
      }
    }
  }

  /** Serves, and asks itself. */
  static void echoAndAsk() throws IOException {
    new Thread(EverydayPrograms::askThreeTimes).start();
    echo();
  }

  /** Accepts nothing before 10 s. */
  static void acceptLate() throws IOException {
    try (ServerSocket port = new ServerSocket(PORT)) {
      sleep(10_000);
      converse(port.accept(), line -> line);
    }
  }

  static void askWithATimeout() {
    Client client = new Client(1000);
    repeat(1, () -> client.ask("a"));
  }

  static void askWithoutATimeout() {
    Client client = new Client(0);
    repeat(1, () -> client.ask("a"));
  }

  /** Is always waiting for a reply, but for an instant. */
  static void askWithoutABreak() {
    Client client = new Client(1000);
    sleep(4999);
    try {
      for (int i = 0; i < 100; i++) {
        client.ask("a");
      }
    } catch (IOException failed) {
      System.out.println("= " + failed.getMessage());
    }
  }

  /** Writes many segments in one turn. */
  static void askAtLength() {
    Client client = new Client(1000);
    repeat(1, () -> client.ask("a".repeat(500_000)));
  }

  static void failWithACause() {
    try {
      System.out.println(Integer.parseInt("a"));
    } catch (NumberFormatException cause) {
      throw new AssertionError("no number", cause);
    }
  }

  /** Two threads use one stream, which writes under a monitor of the JDK. */
  static void shareAStream() throws IOException {
    Socket socket = new Socket("server-1", PORT);
    OutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 1));
    repeat(4, () -> out.write(new byte[] {'a', '\n'}, 0, 2));
  }

  /** Hands an operation to a worker that drops it, and takes its states back meanwhile. */
  static void loseAnOperation() throws InterruptedException {
    sleep(3000);
    Thread worker = new Thread(() -> Driver.invoke("lost"));
    worker.start();
    worker.join();
    for (int i = 0; i < 100; i++) {
      Driver.withdraw();
      sleep(300);
    }
  }

  /** Sends a payment again if it has no answer. */
  static void payWithARetry() {
    Client client = new Client(1000);
    for (int number = 0; !Driver.isEnding(); number++) {
      var payment = Driver.send("all", "pay-" + number);
      boolean isPaid = false;
      for (int attempt = 0; attempt < 2 && !isPaid; attempt++) {
        try {
          isPaid = client.ask("pay-" + number).equals("ok");
        } catch (IOException failed) {
          System.out.println(failed.getMessage());
        }
      }
      if (isPaid) {
        payment.ok();
      } else {
        payment.unknown();
      }
      sleep(500);
    }
  }

  /** Checks its lease, and writes without any wait between. */
  static void writeWhileLeased() {
    Client client = new Client(0);
    repeat(
        1,
        () -> {
          long asked = System.nanoTime();
          String given = client.ask("lease");
          while (!given.equals("0") && System.nanoTime() - asked < 1_000_000_000) {
            client.ask(given);
            sleep(300);
          }
        });
  }

  /** Sends one line from three places, and then four times from a fourth. */
  static void commitInFourPlaces() throws IOException {
    Client client = new Client(0);
    sleep(2000);
    client.ask("commit");
    client.ask("commit");
    client.ask("commit");
    for (int i = 0; i < 4; i++) {
      client.ask("commit");
    }
  }

  /** Looks the server and itself up at 3 s, and prints the outcome and time of each. */
  static void lookUp() {
    sleep(3000);
    for (String name : List.of("server-1", "app-1", "localhost")) {
      long began = System.nanoTime();
      String outcome = "found";
      try {
        InetAddress.getByName(name);
      } catch (UnknownHostException failed) {
        outcome = failed.getMessage();
      }
      System.out.println("= " + outcome + " in " + (System.nanoTime() - began) / 1_000_000 + " ms");
    }
  }

  /** Asks the name server itself, and prints the code of its answer and the time. */
  static void askTheNameServer() throws IOException {
    sleep(3000);
    byte[] query = "id\1\0\0\1\0\0\0\0\0\0\6server\0\0\1\0\1".getBytes(StandardCharsets.ISO_8859_1);
    try (DatagramSocket socket = new DatagramSocket()) {
      long began = System.nanoTime();
      socket.send(new DatagramPacket(query, query.length, new InetSocketAddress("127.0.0.53", 53)));
      DatagramPacket reply = new DatagramPacket(new byte[512], 512);
      socket.receive(reply);
      System.out.println(
          "= code "
              + (reply.getData()[3] & 15)
              + " in "
              + (System.nanoTime() - began) / 1_000_000
              + " ms");
    }
  }

  /** Takes one failed look-up for a wrong name, and never tries again. */
  static void giveUpAnUnknownName() {
    Client client = new Client(1000);
    AtomicBoolean isGivenUp = new AtomicBoolean();
    sleep(5000);
    repeat(
        1,
        () -> {
          if (isGivenUp.get()) {
            throw new UnknownHostException("server-1");
          }
          try {
            client.ask("a");
          } catch (UnknownHostException failed) {
            isGivenUp.set(true);
            throw failed;
          }
        });
  }

  /** Gets a page of a model at 3 s, without the retry of a GET, and prints the outcome. */
  static void askAModel() throws IOException {
    sleep(3000);
    try (Socket socket = new Socket("api-1", 80)) {
      socket
          .getOutputStream()
          .write(
              "GET /a HTTP/1.1\r\nHost: api\r\nConnection: close\r\n\r\n"
                  .getBytes(StandardCharsets.UTF_8));
      socket.setSoTimeout(2000);
      System.out.println(
          "= "
              + new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                  .substring(0, 12));
    } catch (IOException failed) {
      System.out.println("= " + failed.getMessage());
    }
  }
}
