package com.example.orders;

import dev.cascade.models.jvm.Driver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Reports what the database and the topic hold. It takes their addresses. */
final class Audit {
  public static void main(String[] addresses) {
    var sql = new JdbcTemplate(new DriverManagerDataSource(addresses[0]));
    sql.queryForList("select id from orders", String.class)
        .forEach(id -> Driver.effect("stored", id));
    sql.queryForList("select order_id from charges order by place", String.class)
        .forEach(id -> Driver.effect("charged", id));

    var text = new StringDeserializer();
    var parts = List.of(new TopicPartition("orders", 0), new TopicPartition("orders", 1));
    try (var topic = new KafkaConsumer<>(Map.of("bootstrap.servers", addresses[1]), text, text)) {
      topic.assign(parts);
      topic.seekToBeginning(parts);
      while (parts.stream().anyMatch(part -> topic.currentLag(part).orElse(1) > 0)) {
        topic.poll(Duration.ofSeconds(1)).forEach(one -> Driver.effect("announced", one.value()));
      }
    }
  }
}
