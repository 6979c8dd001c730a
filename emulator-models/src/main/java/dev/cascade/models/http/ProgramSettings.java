package dev.cascade.models.http;

/** The settings of a JVM program, which takes requests only with an httpPort. No API. */
public interface ProgramSettings {}
