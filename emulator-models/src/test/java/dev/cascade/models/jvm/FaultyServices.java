package dev.cascade.models.jvm;

import static dev.cascade.models.jvm.StoryPrograms.call;
import static dev.cascade.models.jvm.StoryPrograms.serve;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Services that each have one bug, unless their second argument is "cured". */
final class FaultyServices {
  /** The age at which a sweep takes a job again; above the default time of settling. */
  static final int LEASE_SECONDS = 150;

  private static final Path JOB = Path.of("job");

  private FaultyServices() {}

  private interface Job {
    void run() throws Exception;
  }

  public static void main(String[] arguments) throws Exception {
    boolean isCured = arguments[1].equals("cured");
    switch (arguments[0]) {
      case "longPoll" -> pollLong(isCured);
      case "report" -> report(isCured);
      case "idleLooking" -> moveAndClear(isCured);
      case "lease" -> lease(isCured);
      case "status" -> ignoreStatus(isCured);
      case "givesUp" -> giveUp(isCured);
      case "shutdown" -> shutDown(isCured);
      case "timer" -> time(isCured);
      case "migration" -> migrate(isCured);
      case "lock" -> leakLock();
      case "leaseAndLock" -> leaseAndLock();
      case "journal" -> keepJournal();
      case "patient" -> chargeLater(isCured);
      case "cursor" -> followCursor();
      case "permit" -> leakPermit();
      case "upload" -> serve((path, query) -> upload(Integer.parseInt(query)));
      default -> throw new IllegalStateException("no setting " + arguments[0]);
    }
  }

  private static void every(int seconds, Job job) throws InterruptedException {
    while (true) {
      Thread.sleep(1000L * seconds);
      attempt(job);
    }
  }

  private static boolean attempt(Job job) {
    try {
      job.run();
      return true;
    } catch (Exception failed) {
      System.out.println("failed: " + failed);
      return false;
    }
  }

  private static void insist(String url) throws InterruptedException {
    while (!attempt(() -> call(url))) {
      Thread.sleep(1000);
    }
  }

  private static void storeJobs() throws IOException {
    serve((path, query) -> Files.writeString(JOB, ""));
  }

  /** It waits for a job without a timeout, and the queue forgets one that it has sent. */
  private static void pollLong(boolean isCured) throws Exception {
    serve((path, query) -> "");
    every(
        1,
        () -> {
          var poll =
              (HttpURLConnection)
                  URI.create("http://queue/" + (isCured ? "peek" : "take"))
                      .toURL()
                      .openConnection();
          poll.setRequestMethod("POST");
          poll.setDoOutput(true);
          poll.setFixedLengthStreamingMode(0); // so that the JDK does not repeat it
          poll.getInputStream().close();
          insist("ledger/addOnce?charges");
          insist("queue/done");
        });
  }

  /** Each round reports from one place, and forgets an order although its report has failed. */
  private static void report(boolean isCured) throws Exception {
    storeJobs();
    every(
        5,
        () -> {
          boolean hasOrder = Files.exists(JOB);
          if (attempt(() -> call("ledger/addOnce?" + (hasOrder ? "charges" : "nothing")))
              || !isCured) {
            Files.deleteIfExists(JOB);
          }
        });
  }

  /** Each round has the same requests and replies, and no transaction around them. */
  private static void moveAndClear(boolean isCured) throws Exception {
    serve((path, query) -> "");
    every(
        10,
        () -> {
          call(isCured ? "queue/bookAndClear" : "queue/book");
          call("queue/done");
        });
  }

  /** A sweep charges an old job again, without a key. */
  private static void lease(boolean isCured) throws Exception {
    Job charge =
        () -> {
          call(isCured ? "ledger/addOnce?charges" : "ledger/add?charges");
          Files.delete(JOB);
        };
    serve(
        (path, query) -> {
          Files.writeString(JOB, "");
          return attempt(charge);
        });
    every(
        5,
        () -> {
          if (Files.exists(JOB)
              && System.currentTimeMillis() - Files.getLastModifiedTime(JOB).toMillis()
                  > 1000L * LEASE_SECONDS) {
            charge.run();
          }
        });
  }

  /** It takes any response for a charge. Its own errors are responses with a body. */
  private static void ignoreStatus(boolean isCured) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
    server.createContext(
        "/",
        exchange -> {
          byte[] body = "no charge today".getBytes(StandardCharsets.UTF_8);
          try (exchange) {
            int status = 500;
            try {
              if (exchange.getRequestURI().getPath().equals("/closed")) {
                throw new IOException("the books are closed");
              }
              status = statusOf("ledger/add?charges") == 200 || !isCured ? 200 : 502;
            } catch (IOException failed) {
              failed.printStackTrace();
            }
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
  }

  private static void read(String url) throws IOException {
    try (InputStream body = URI.create("http://" + url).toURL().openStream()) {
      body.readAllBytes();
    }
  }

  static int statusOf(String url) throws IOException {
    var http = (HttpURLConnection) URI.create("http://" + url).toURL().openConnection();
    http.setRequestMethod("POST");
    http.setDoOutput(true);
    http.setFixedLengthStreamingMode(0);
    return http.getResponseCode();
  }

  /** It drops a job after four tries. */
  private static void giveUp(boolean isCured) throws Exception {
    AtomicInteger tries = new AtomicInteger();
    storeJobs();
    every(
        3,
        () -> {
          if (Files.exists(JOB)
              && (attempt(() -> call("ledger/addOnce?charges"))
                  || (tries.incrementAndGet() == 4 && !isCured))) {
            Files.delete(JOB);
          }
        });
  }

  /** Its shutdown hook cleans up a job that is not done. */
  private static void shutDown(boolean isCured) throws Exception {
    if (!isCured) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> attempt(() -> Files.delete(JOB))));
    }
    storeJobs();
    every(
        3,
        () -> {
          if (Files.exists(JOB)) {
            call("ledger/addOnce?charges");
            Files.delete(JOB);
          }
        });
  }

  /** An exception ends its job, which runs less often than the default time of settling. */
  private static void time(boolean isCured) throws IOException {
    Runnable tick =
        () -> {
          if (!attempt(() -> call("ledger/add?ticks")) && !isCured) {
            throw new IllegalStateException("no tick");
          }
        };
    var unused =
        Executors.newScheduledThreadPool(1).scheduleAtFixedRate(tick, 100, 100, TimeUnit.SECONDS);
    serve((path, query) -> "");
  }

  /** Its lock outlasts it. */
  private static void migrate(boolean isCured) throws Exception {
    while (!isCured && !Boolean.parseBoolean(call("ledger/addOnce?lock"))) {
      Thread.sleep(10_000);
    }
    call("ledger/addOnce?tables");
    call("ledger/clear?lock");
    serve((path, query) -> "");
  }

  /** A failed call keeps a lock, which expires in silence. */
  private static void leakLock() throws IOException {
    AtomicLong freeMillis = new AtomicLong();
    serve(
        (path, query) -> {
          if (System.currentTimeMillis() < freeMillis.get()) {
            throw new IOException("locked");
          }
          freeMillis.set(System.currentTimeMillis() + 1000L * LEASE_SECONDS);
          if (attempt(() -> call("ledger/add?charges"))) {
            freeMillis.set(0);
          }
          return "";
        });
  }

  /** A kill makes it charge after a lease, and a refused charge keeps a lock for less long. */
  private static void leaseAndLock() throws Exception {
    boolean wasKilled = Files.exists(JOB);
    AtomicLong freeMillis = new AtomicLong();
    serve(
        (path, query) -> {
          if (System.currentTimeMillis() < freeMillis.get()) {
            throw new IOException("locked");
          }
          Files.writeString(JOB, "");
          if (statusOf("ledger/addOnce?charges") != 200) {
            freeMillis.set(System.currentTimeMillis() + 1000L * LEASE_SECONDS * 2 / 3);
          }
          return "";
        });
    if (wasKilled) {
      Thread.sleep(1000L * LEASE_SECONDS);
      insist("ledger/addOnce?charges");
    }
  }

  /** One line appends its heartbeats, and some rounds after an order that order. */
  private static void keepJournal() throws Exception {
    AtomicInteger roundsLeft = new AtomicInteger();
    serve((path, query) -> roundsLeft.addAndGet(6));
    try (OutputStream journal = Files.newOutputStream(Path.of("journal"))) {
      every(
          5,
          () -> {
            boolean isDue = roundsLeft.getAndUpdate(left -> Math.max(0, left - 1)) == 1;
            journal.write((isDue ? "order" : "alive").getBytes(StandardCharsets.UTF_8));
          });
    }
  }

  /** It reads at once, and charges when an outage from that read is over, with four tries. */
  private static void chargeLater(boolean isCured) throws Exception {
    storeJobs();
    every(
        3,
        () -> {
          if (Files.exists(JOB)) {
            attempt(() -> read("ledger/get?charges"));
            Thread.sleep(50_000);
            for (int i = 0;
                !attempt(() -> call("ledger/addOnce?charges")) && (isCured || i < 3);
                i++) {
              Thread.sleep(1000);
            }
            Files.delete(JOB);
          }
        });
  }

  /** Each order moves the cursor of its poll. */
  private static void followCursor() throws Exception {
    AtomicInteger cursor = new AtomicInteger();
    serve((path, query) -> cursor.incrementAndGet());
    every(5, () -> read("ledger/get?" + (cursor.get() == 0 ? "nothing" : "charges")));
  }

  /** A failed call keeps the only permit. */
  private static void leakPermit() throws IOException {
    Semaphore permit = new Semaphore(1);
    serve(
        (path, query) -> {
          permit.acquire();
          try {
            call("ledger/add?charges");
          } catch (IOException failed) {
            failed.printStackTrace();
            throw failed;
          }
          permit.release();
          return "";
        });
  }

  private static String upload(int kilobytes) throws IOException {
    try (Socket sink = new Socket("queue", 80)) {
      OutputStream out = sink.getOutputStream();
      out.write(
          "PUT /files HTTP/1.1\r\nContent-Length: %d\r\n\r\n"
              .formatted(1024 * kilobytes)
              .getBytes(StandardCharsets.UTF_8));
      for (int i = 0; i < kilobytes; i++) {
        out.write(new byte[1024]);
      }
      return "" + sink.getInputStream().read();
    }
  }

  /** Holds one job, and answers all but its polls with an empty body. */
  static final class Queue {
    public static void main(String[] none) throws IOException {
      BlockingQueue<String> jobs = new LinkedBlockingQueue<>();
      AtomicInteger booked = new AtomicInteger();
      AtomicBoolean hasJob = new AtomicBoolean();
      serve(
          (path, query) -> {
            switch (path) {
              case "/put" -> {
                hasJob.set(true);
                jobs.add("job");
              }
              case "/take" -> jobs.take();
              case "/peek" -> {
                while (!hasJob.get()) {
                  Thread.sleep(1000);
                }
              }
              case "/book" -> booked.addAndGet(hasJob.get() ? 1 : 0);
              case "/bookAndClear" -> booked.addAndGet(hasJob.getAndSet(false) ? 1 : 0);
              case "/done" -> hasJob.set(false);
              default -> {}
            }
            return path.equals("/booked") ? booked.get() : "";
          });
    }
  }
}
