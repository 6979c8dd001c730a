import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Names the leader, and writes through it and through a follower until both sessions have recovered from its failure. Times count from the last write that was confirmed before. */
public class Failover {
private static final int STEP_MILLIS = 50;
private static final int SESSION_MILLIS = 30_000;

private static class Session extends ZooKeeper {
final List<KeeperState> states = new CopyOnWriteArrayList<>();
long lastWriteNanos;

Session(List<String> servers) throws IOException { super(String.join(",", servers), SESSION_MILLIS, event -> {}); }

/** The library picks a server by chance. */
static Session at(String first, List<String> servers) throws Exception {
while (true) {
Session session = new Session(servers);
session.exists("/", false);
if (address(first).equals(session.testableRemoteSocketAddress())) { return session; }
session.close();
}
}

Void write(String name) throws Exception {
List<String> confirmed = new ArrayList<>(List.of(add(name, CreateMode.EPHEMERAL)));
exists("/absent", event -> states.add(event.getState()));
while (true) {
Thread.sleep(STEP_MILLIS);
try { confirmed.add(add(name, CreateMode.PERSISTENT_SEQUENTIAL)); } catch (KeeperException.ConnectionLossException lost) { continue; }
if (states.contains(KeeperState.Disconnected)) { break; }
lastWriteNanos = System.nanoTime();
}
printTime("write via " + name, System.nanoTime() - lastWriteNanos);
confirmed.removeAll(getChildren("/", false));
System.out.println("outcome: via " + name + " " + states + ", lost " + confirmed);
return null;
}

String add(String name, CreateMode mode) throws Exception { return create("/" + name, new byte[50], ZooDefs.Ids.OPEN_ACL_UNSAFE, mode).substring(1); }

FutureTask<Void> start(String name) { FutureTask<Void> task = new FutureTask<>(() -> write(name)); new Thread(task).start(); return task; }
}

public static void main(String[] arguments) {
try { run(List.of(arguments)); } catch (Exception failed) { System.out.println("outcome: " + failed); }
System.exit(0);
}

private static void run(List<String> servers) throws Exception {
int leader = awaitLeader(servers);
List<String> others = new ArrayList<>(servers);
Session atLeader = Session.at(others.remove(leader), servers);
// With the stopped leader in its list, chance would add a connect timeout.
Session atFollower = new Session(others);
List<FutureTask<Void>> writers = List.of(atLeader.start("leader"), atFollower.start("follower"));
System.out.println("leads: " + (leader + 1));
awaitLeader(others);
long electedNanos = System.nanoTime();
for (FutureTask<Void> writer : writers) { writer.get(); }
printTime("new leader", electedNanos - atFollower.lastWriteNanos);
System.out.println("outcome: " + others.stream().map(Failover::mode).sorted().toList());
}

private static void printTime(String name, long nanos) { System.out.println(name + " took: " + nanos / 1e9); }

/** Waits until all serve and one of them leads; returns its index. */
private static int awaitLeader(List<String> servers) throws InterruptedException {
while (true) {
List<String> modes = servers.stream().map(Failover::mode).toList();
if (modes.contains("Mode: leader") && !modes.contains("")) { return modes.indexOf("Mode: leader"); }
Thread.sleep(2 * STEP_MILLIS);
}
}

private static String mode(String server) {
try (Socket socket = new Socket()) {
socket.connect(address(server));
socket.setSoTimeout(1000);
socket.getOutputStream().write("srvr".getBytes(StandardCharsets.UTF_8));
return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("Mode: ")).findFirst().orElse("");
} catch (IOException down) { return ""; }
}

private static InetSocketAddress address(String server) { String[] parts = server.split(":"); return new InetSocketAddress(parts[0], Integer.parseInt(parts[1])); }
}
