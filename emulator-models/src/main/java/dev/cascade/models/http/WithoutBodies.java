package dev.cascade.models.http;

/** The settings of a client whose bodies and queries stay outside the emulation. No API. */
public interface WithoutBodies {}
