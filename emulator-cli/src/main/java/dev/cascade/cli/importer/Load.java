package dev.cascade.cli.importer;

import dev.cascade.cli.importer.draft.Origin;

/**
 * A load of the imported scenario.
 *
 * @param target the name of a service or a group
 */
record Load(String name, String target, String path, double perSecond, Origin origin) {}
