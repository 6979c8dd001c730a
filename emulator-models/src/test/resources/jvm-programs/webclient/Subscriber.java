import reactor.core.publisher.Mono;

/** Fails an assertion in a Mono, and subscribes to it with or without a handler. */
public class Subscriber {
  public static void main(String[] arguments) {
    Mono<Integer> checked = Mono.just(-1).hide().doOnNext(Subscriber::check);
    if (arguments[0].equals("handled")) {
      checked.subscribe(System.out::println, System.out::println);
    } else {
      checked.subscribe(System.out::println);
    }
  }

  private static void check(int balance) {
    assert balance >= 0 : "negative balance";
  }
}
