import java.util.concurrent.TimeoutException
import scala.concurrent.ExecutionContext.Implicits.global
import scala.concurrent.duration._
import scala.concurrent.{Await, Future, Promise}
import scala.util.{Failure, Success, Try}

/** Fails an assertion in a future, and treats that as its argument says. */
object Futures {
  private def check(balance: Int): Int = { assert(balance >= 0, "negative balance"); balance }

  private def failed: Future[Int] = Future(-1).map(check)

  def main(arguments: Array[String]): Unit = {
    arguments(0) match {
      case "apply" => Future(check(-1))
      case "map" => failed.map(_ + 1).flatMap(Future.successful).foreach(println)
      case "foreach" => Future(-1).foreach(check)
      case "ready" => Await.ready(failed, 1.second)
      case "sequence" => Future.sequence(List(Future(1), failed)).zip(Future(2))
      case "promise" => Promise[Int]().complete(Try(check(-1)))
      case "recoverOther" => failed.recover { case _: TimeoutException => 0 }
      case "recoverOtherWith" => failed.recoverWith { case _: TimeoutException => Future(0) }
      case "andThenOther" => failed.andThen { case Success(value) => println(value) }
      case "rethrow" => failed.recover { case error => throw new AssertionError(error) }

      case "result" => try Await.result(failed, 1.second) catch { case _: Exception => }
      case "resultInTry" => println(Try(Await.result(failed, 1.second)).isFailure)
      case "onComplete" =>
        val reply = failed
        reply.onComplete { case Success(_) => case Failure(_) => println("failed") }
        Thread.sleep(100)
        reply.map(_ + 1).recover { case _: TimeoutException => 0 }
      case "recover" => failed.recover { case _: Exception => 0 }
      case "recoverWith" => failed.recoverWith { case _: Exception => Future(0) }
      case "recoverLater" =>
        failed.recover { case _: TimeoutException => 0 }.recover { case _: Exception => 1 }
      case "transform" => failed.transform(_ => Success(0))
      case "andThen" => failed.andThen { case Failure(error) => println(error) }
      case "projection" => failed.failed.foreach(println)
      case "value" => println(Await.ready(failed, 1.second).value.get.isFailure)
      case "sequenceResult" => Try(Await.result(Future.sequence(List(failed, failed)), 1.second))
    }
    Thread.sleep(2000)
  }
}
