package dev.cascade.models.kubernetes;

/** Selects the pods that may receive a connection arriving at a NodePort. */
public enum TrafficPolicy {
  /** Any pod of the service, wherever it runs; the default. */
  CLUSTER,
  /** Only pods on the same node; if all pods are on other nodes, connections get no answer. */
  LOCAL
}
