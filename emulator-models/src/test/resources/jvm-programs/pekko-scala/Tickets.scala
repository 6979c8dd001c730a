import com.typesafe.config.ConfigFactory
import dev.cascade.models.pekko.PekkoNode
import org.apache.pekko.actor.typed.*
import org.apache.pekko.actor.typed.scaladsl.Behaviors
import org.apache.pekko.cluster.sharding.typed.scaladsl.*
import org.apache.pekko.persistence.typed.PersistenceId
import org.apache.pekko.persistence.typed.scaladsl.*
import org.apache.pekko.util.Timeout
import scala.concurrent.duration.*

trait Json

enum Desk:
  case North, South, West

case class Draw(desk: Desk, replyTo: ActorRef[Ticket]) extends Json
case class Ticket(desk: Desk, number: Int) extends Json

/** Each desk is a persistent entity that numbers its tickets. */
object Tickets:
  private val settings = """
    pekko.actor.provider = cluster
    pekko.actor.serialization-bindings.Json = jackson-json
    pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
    pekko.persistence.journal.plugin = jdbc-journal
    """

  lazy val key = EntityTypeKey[Draw]("desk")
  lazy val system = ActorSystem[Any](Behaviors.empty, "tickets", ConfigFactory.load(ConfigFactory.parseString(settings)))
  lazy val region = ClusterSharding(system).init(Entity(key)(entity => desk(entity.entityId)))

  private def desk(id: String) = EventSourcedBehavior[Draw, Ticket, Int](
    PersistenceId.ofUniqueId(id),
    0,
    (last, draw) => Effect.persist(Ticket(draw.desk, last + 1)).thenReply(draw.replyTo)(Ticket(draw.desk, _)),
    (_, ticket) => ticket.number)

  def main(arguments: Array[String]): Unit = println(region.path.name)

object Customer:
  given Timeout = Timeout(2.seconds)

  def start(node: PekkoNode): Unit = node.every(java.time.Duration.ofSeconds(1), () =>
    for desk <- Desk.values do
      ClusterSharding(Tickets.system).entityRefFor(Tickets.key, desk.toString).ask[Ticket](Draw(desk, _))
        .foreach(ticket => if ticket.desk eq desk then println(s"drew $ticket"))(using Tickets.system.executionContext))
