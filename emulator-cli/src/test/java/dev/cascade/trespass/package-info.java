/**
 * Core classes that break the architecture rules; ArchitectureTest analyzes them, and they never
 * run.
 */
package dev.cascade.trespass;
