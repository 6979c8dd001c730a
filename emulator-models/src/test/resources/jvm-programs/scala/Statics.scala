import java.io._
import scala.concurrent._
import scala.concurrent.ExecutionContext.Implicits.global
import scala.concurrent.duration._
import scala.language.reflectiveCalls
import scala.reflect.ClassTag

case object Marker

object Color extends Enumeration {
  val Red, Blue = Value
}

/** Uses the features that Scala keeps in static fields, call sites and caches by class. */
object Statics {
  private var evaluations = 0

  lazy val slow: Int = {
    Thread.sleep(100)
    evaluations += 1
    evaluations
  }

  private def copyOf(value: AnyRef): AnyRef = {
    val bytes = new ByteArrayOutputStream
    new ObjectOutputStream(bytes).writeObject(value)
    new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray)).readObject()
  }

  def main(arguments: Array[String]): Unit = {
    val raced = Await.result(Future.sequence(List.fill(3)(Future(blocking(slow)))), 5.seconds)
    val results = List[Any](
      raced.mkString,
      copyOf(Marker) eq Marker,
      copyOf(Color.Blue) eq Color.withName("Blue"),
      copyOf((n: Int) => n + evaluations).asInstanceOf[Int => Int](1),
      ClassTag(classOf[Int]) eq ClassTag.Int,
      Symbol("ab") == Symbol("ba".reverse),
      ("four": { def length(): Int }).length())
    println(results.mkString("result: ", " ", ""))
  }
}
