package dev.cascade.models.pekko.store;

/** A serialized value of durable distributed data, on a node's disk. */
public record DurableValue(int serializer, String manifest, Bytes bytes) {}
