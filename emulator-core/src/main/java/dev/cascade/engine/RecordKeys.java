package dev.cascade.engine;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.cascade.engine.MessageCounts.Drop;
import dev.cascade.engine.WorkCounts.Account;
import dev.cascade.engine.WorkCounts.Cause;
import dev.cascade.engine.WorkCounts.End;
import dev.cascade.node.Purpose;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/** Lets records be keys of maps in {@link Values}: as their components, joined. */
final class RecordKeys {
  private static final String SEPARATOR = "\u0000"; // occurs in no name

  private RecordKeys() {}

  static SimpleModule module() {
    SimpleModule module = new SimpleModule("keys");
    add(
        module,
        Drop.class,
        drop -> List.of(drop.place(), drop.type(), drop.reason()),
        parts -> new Drop(parts[0], parts[1], parts[2]));
    add(
        module,
        Account.class,
        account ->
            List.of(
                account.cause().purpose().name(), account.cause().origin(), account.end().name()),
        parts ->
            new Account(new Cause(Purpose.valueOf(parts[0]), parts[1]), End.valueOf(parts[2])));
    return module;
  }

  private static <K> void add(
      SimpleModule module,
      Class<K> type,
      Function<K, List<String>> split,
      Function<String[], K> join) {
    module.addKeySerializer(
        type,
        new JsonSerializer<K>() {
          @Override
          public void serialize(K key, JsonGenerator out, SerializerProvider provider)
              throws IOException {
            out.writeFieldName(String.join(SEPARATOR, split.apply(key)));
          }
        });
    module.addKeyDeserializer(
        type,
        new KeyDeserializer() {
          @Override
          public Object deserializeKey(String key, DeserializationContext context) {
            return join.apply(key.split(SEPARATOR, -1));
          }
        });
  }
}
