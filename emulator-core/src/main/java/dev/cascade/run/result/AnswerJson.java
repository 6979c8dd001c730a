package dev.cascade.run.result;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.property.analysis.Claim;
import org.jspecify.annotations.Nullable;

/** An answer as JSON: its sentences, then the facts behind them. */
final class AnswerJson {
  private AnswerJson() {}

  static ObjectNode of(Answer answer) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    answer.sentences().forEach(json.putArray("sentences")::add);
    json.set("harm", harm(answer.harm()));
    json.set("violated", violated(answer.violated()));
    json.set("trigger", trigger(answer.trigger()));
    ArrayNode saturated = json.putArray("saturated");
    for (Answer.Saturation one : answer.saturated()) {
      saturated
          .addObject()
          .put("entry", one.entry())
          .put("at", JsonNumbers.seconds(one.at()))
          .put("lack", one.lack());
    }
    json.put("ended", JsonNumbers.seconds(answer.ended()));
    json.set("toll", toll(answer.toll()));
    answer.untried().forEach(json.putArray("untried")::add);
    ArrayNode remedies = json.putArray("remedies");
    for (Answer.Remedy remedy : answer.remedies()) {
      ObjectNode one = remedies.addObject().put("mitigation", remedy.mitigation());
      one.set("toll", toll(remedy.toll()));
      one.put("lastedSeconds", JsonNumbers.seconds(remedy.lasted()));
    }
    return json;
  }

  private static ObjectNode toll(Answer.Toll toll) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("requests", toll.requests())
        .put("failed", toll.failed())
        .put("measuredSeconds", JsonNumbers.seconds(toll.measured()))
        .put("violatedSeconds", JsonNumbers.seconds(toll.violated()));
  }

  private static @Nullable ObjectNode harm(Answer.@Nullable Harm harm) {
    if (harm == null) {
      return null;
    }
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    harm.loads().forEach(json.putArray("loads")::add);
    return json.put("from", JsonNumbers.seconds(harm.from()))
        .put("to", JsonNumbers.seconds(harm.to()))
        .put("requests", harm.requests())
        .put("failed", harm.failed())
        .put("unanswered", harm.unanswered())
        .put("failedShare", JsonNumbers.of(harm.failedShare()))
        .put("failedShareBefore", JsonNumbers.of(harm.failedShareBefore()))
        .put("usualSeconds", JsonNumbers.of(harm.usualSeconds()))
        .put("worstSeconds", JsonNumbers.of(harm.worstSeconds()));
  }

  private static @Nullable ObjectNode violated(Answer.@Nullable Violated violated) {
    if (violated == null) {
      return null;
    }
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("property", violated.property());
    Claim claim = violated.claim();
    if (claim != null) {
      json.put("quantity", claim.quantity());
      json.put("demand", claim.demand());
      json.put("bound", JsonNumbers.of(claim.bound()));
    }
    return json.put("worst", JsonNumbers.of(violated.worst()))
        .put("from", JsonNumbers.seconds(violated.from()))
        .put("to", JsonNumbers.seconds(violated.to()));
  }

  private static @Nullable ObjectNode trigger(Answer.@Nullable Trigger trigger) {
    return trigger == null
        ? null
        : JsonNodeFactory.instance
            .objectNode()
            .put("step", trigger.step())
            .put("at", JsonNumbers.seconds(trigger.at()))
            .put("deed", trigger.deed())
            .put("undone", JsonNumbers.seconds(trigger.undone()));
  }
}
