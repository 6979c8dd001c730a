package dev.cascade.engine.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AttemptsTest {
  private final Attempts attempts = new Attempts();

  @Test
  void furtherRequestOfTheLeaderIsNotThatOfAWaitingFollower() {
    Attempt leader = attempts.begin(Attempt.Kind.PLAIN, true, 0);
    attempts.requested("first");
    Attempt follower = attempts.begin(Attempt.Kind.SECOND, true, 0);
    attempts.requested("second");
    attempts.answered("first", 200);
    attempts.requested("first");
    attempts.answered("second", 201);
    attempts.answered("first", 409);

    assertThat(leader.status()).isEqualTo(409);
    assertThat(follower.status()).isEqualTo(201);
  }

  @Test
  void pollThatEitherMayHaveSentLeavesADoubt() {
    Attempt leader = attempts.begin(Attempt.Kind.PLAIN, true, 0);
    attempts.requested("first");
    Attempt follower = attempts.begin(Attempt.Kind.SECOND, true, 0);
    attempts.requested("second");
    attempts.answered("first", 202);
    attempts.answered("second", 202);
    attempts.requested("first");
    attempts.answered("first", 404);

    assertThat(List.of(leader, follower))
        .allMatch(one -> one.status() == 0 && one.mayHaveHttpError());
  }
}
