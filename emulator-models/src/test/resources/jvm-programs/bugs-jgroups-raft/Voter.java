import static java.nio.charset.StandardCharsets.UTF_8;

import dev.cascade.models.jvm.Driver;
import dev.cascade.models.jvm.WorkloadStates.Leadership;
import dev.cascade.models.jvm.WorkloadStates.Term;
import java.io.ByteArrayInputStream;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/** A member of a Raft group, which writes now and then, and publishes its term and leader. */
public class Voter {
  private static final String STACK =
      """
      <config>
        <UDP bind_addr="%1$s" diag.enabled="false"/>
        <PING/>
        <MERGE3 min_interval="1000" max_interval="3000"/>
        <FD_ALL3 timeout="3000" interval="1000"/>
        <VERIFY_SUSPECT timeout="500"/>
        <pbcast.NAKACK2 xmit_interval="500" use_mcast_xmit="false"/>
        <UNICAST3 xmit_interval="500"/>
        <pbcast.STABLE desired_avg_gossip="2000"/>
        <raft.NO_DUPES/>
        <pbcast.GMS join_timeout="1000"/>
        <raft.ELECTION/>
        <raft.RAFT members="node-1,node-2,node-3" raft_id="%1$s" log_dir="/tmp"
            log_class="org.jgroups.protocols.raft.FileBasedLog"/>
        <raft.REDIRECT/>
      </config>
      """;

  public static void main(String[] arguments) throws Exception {
    byte[] stack = STACK.formatted(Driver.host()).getBytes(UTF_8);
    JChannel channel = new JChannel(new ByteArrayInputStream(stack)).name(Driver.host());
    var map = new ReplicatedStateMachine<String, Long>(channel).timeout(1000);
    try {
      channel.connect("voters");
    } catch (Exception refused) { // as while its former process is still in the view
      refused.printStackTrace();
      System.exit(1);
    }
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(() -> write(map), 2, 2, TimeUnit.SECONDS);
    RAFT raft = channel.getProtocolStack().findProtocol(RAFT.class);
    for (Term shown = null; ; Thread.sleep(100)) {
      Term term = new Term(raft.currentTerm(), String.valueOf(raft.leader()));
      if (!term.equals(shown)) {
        shown = term;
        System.out.println(term);
        Driver.publish(new Leadership(raft.isLeader()));
        if (term.leader().startsWith("node-")) { // neither null nor an address without a name yet
          Driver.publish(term);
        }
      }
    }
  }

  private static void write(ReplicatedStateMachine<String, Long> map) {
    try {
      map.put(Driver.host(), System.currentTimeMillis());
    } catch (Exception failed) {
      System.out.println(failed);
    }
  }
}
