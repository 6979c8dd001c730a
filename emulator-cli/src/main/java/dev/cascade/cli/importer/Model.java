package dev.cascade.cli.importer;

import dev.cascade.cli.importer.draft.Operation;
import dev.cascade.cli.importer.draft.Service;
import java.util.Set;

/** The model that stands for a service. */
enum Model {
  SERVICE("service"),
  WORKER("worker"),
  BALANCER("balancer"),
  DATABASE("database"),
  CACHE("cache"),
  QUEUE("work-queue");

  final String word;

  Model(String word) {
    this.word = word;
  }

  /** A store or broker whose traced operations its own model cannot express is a server. */
  static Model of(Service service) {
    boolean isUntraced = service.operations.isEmpty();
    return switch (service.role) {
      case SERVER -> service.proxy != null && isUntraced ? BALANCER : SERVICE;
      case WORKER -> WORKER;
      case SCHEDULED, POOLER -> SERVICE;
      case CACHE -> isUntraced ? CACHE : SERVICE;
      case BROKER -> isUntraced ? QUEUE : SERVICE;
      case DATABASE -> service.operations.stream().allMatch(Model::isQuery) ? DATABASE : SERVICE;
    };
  }

  private static boolean isQuery(Operation operation) {
    return operation.calls().isEmpty()
        && Set.of("cpu", "hold").containsAll(operation.keys().all().keySet());
  }
}
